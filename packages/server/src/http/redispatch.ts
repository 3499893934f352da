// Middleware such as Hono's `methodOverride` dispatches a request a second time by calling `fetch`
// on one of the application's apps. Those have none of our checks, so the request could reach any
// of their routes. We therefore send these requests through the service again.

import type { Context } from "hono";
import type { HonoBase } from "hono/hono-base";
import { matchedRoutes } from "hono/route";
import { findTargetHandler, isMiddleware } from "hono/utils/handler";
import { getPath } from "hono/utils/url";
import { partsOf } from "./app-parts.ts";
import type { Served, ServiceEnv } from "./context.ts";
import { interceptCopies, markAsKnown } from "./unknown-parts.ts";

type ServedBindings = ServiceEnv["Bindings"] & { readonly served: Served };

const MAX_DEPTH = 8;
const ENDLESS =
  "a request keeps being dispatched again on one of the service's own apps; to call the app " +
  "directly, do so without `c.env` or `c.executionCtx`";

/** Several nodes in one process may share an app. */
const guardedApps = new WeakSet<HonoBase>();
/** Maps a copy of an app to its original. */
const originals = new WeakMap<object, HonoBase>();

/** Makes sure that a request can't skip the checks on an app or its parts, and returns them all. */
export function guardParts(app: HonoBase): ReadonlySet<HonoBase> {
  const parts = partsOf(app);
  for (const part of parts) {
    if (!guardedApps.has(part)) guard(part);
    interceptCopies(part, checkUnknownPart);
  }
  return parts;
}

/** Treats `original` as being served whenever `copy` is. */
export function noteOriginal(copy: HonoBase, original: HonoBase): void {
  originals.set(copy, original);
}

function guard(app: HonoBase): void {
  guardedApps.add(app);
  markAsKnown(app);
  const { fetch } = app;
  app.fetch = (request, env, execution) => {
    const bindings = [env, execution].find(isBindings);
    return bindings !== undefined && needsChecks(bindings.served, app, request)
      ? serveAgain(request, bindings)
      : fetch(request, env, execution);
  };
}

function checkUnknownPart(c: Context): Response | Promise<Response> | undefined {
  const bindings = [c.env, executionOf(c)].find(isBindings);
  if (bindings === undefined || !isRepeat(bindings.served, c.req.raw)) return undefined;
  return serveAgain(c.req.raw, bindings);
}

function executionOf(c: Context): unknown {
  try {
    return c.executionCtx;
  } catch {
    return undefined;
  }
}

function serveAgain(request: Request, bindings: ServedBindings): Response | Promise<Response> {
  if (bindings.served.depth >= MAX_DEPTH) throw new Error(ENDLESS);
  return bindings.served.handle(request, { ...bindings });
}

function isBindings(value: unknown): value is ServedBindings {
  return (value as ServiceEnv["Bindings"] | undefined)?.served !== undefined;
}

function needsChecks(served: Served, app: HonoBase, request: Request): boolean {
  if (served.app === app || originals.get(served.app) === app) return true;
  // A part has its own paths, so other requests for it would end up at the wrong route.
  return served.parts.has(app) && isRepeat(served, request);
}

/** Returns true if middleware is replacing the current request with another for the same path. */
function isRepeat({ context: c }: Served, request: Request): boolean {
  if (c === undefined) return false;
  const running = matchedRoutes(c)[c.req.routeIndex];
  if (running === undefined || !isMiddleware(findTargetHandler(running.handler))) return false;
  return request !== c.req.raw && getPath(request) === getPath(c.req.raw);
}
