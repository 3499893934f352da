// Middleware such as Hono's `methodOverride` dispatches a request a second time by calling `fetch`
// on one of the application's apps. Those have none of our checks, so the request could reach any
// of their routes. We therefore send these requests through the service again.

import { type Env, Hono as PlainHono, type Schema } from "hono";
import type { HonoOptions } from "hono/hono-base";
import type { BlankEnv, BlankSchema } from "hono/types";
import { findTargetHandler } from "hono/utils/handler";
import { getPath } from "hono/utils/url";
import type { Served, ServiceEnv } from "./context.ts";
import type { Routes } from "./route-list.ts";

const MAX_DEPTH = 8;
const ENDLESS =
  "a request keeps being dispatched again on one of the service's own apps; to call the app " +
  "directly, do so without `c.env`";

const guardedApps = new WeakSet<PlainHono>();
/** Maps a copy of an app to its original. */
const originals = new WeakMap<Routes, PlainHono>();

/** Hono's app, except that dispatching a request on it again can't skip the service's checks. */
export class Hono<
  E extends Env = BlankEnv,
  S extends Schema = BlankSchema,
  BasePath extends string = "/",
> extends PlainHono<E, S, BasePath> {
  constructor(options?: HonoOptions<E>) {
    super(options);
    // A service can't find the apps that are nested in the one it's given, so guard them up front.
    guardDispatches(this as unknown as PlainHono);
  }
}

/** Guards an app, along with any that are later derived from it or nested in it, and returns it. */
export function guardDispatches(app: PlainHono): PlainHono {
  if (guardedApps.has(app)) return app;
  guardedApps.add(app);
  const { fetch } = app;
  const basePath = app.basePath.bind(app);
  const route = app.route.bind(app);
  return Object.assign(app, {
    fetch(this: unknown, request: Request, env?: ServiceEnv["Bindings"], context?: never) {
      const served = env?.served;
      // `mount` calls `fetch` as a plain function, and a mounted app has already been checked.
      const needsChecks =
        served !== undefined &&
        (isServed(served, app) || (this === app && repeatsOnPart(served, app, request)));
      if (!needsChecks) return fetch(request, env, context);
      if (served.depth >= MAX_DEPTH) throw new Error(ENDLESS);
      return served.handle(request, { ...env });
    },
    basePath: (path: string) => guardDispatches(basePath(path) as PlainHono),
    route: (path: string, nested: PlainHono) => route(path, guardDispatches(nested)),
  });
}

/** Guards `original` as if it were being served whenever `copy` is, and returns the copy. */
export function guardOriginal(original: PlainHono, copy: Hono): Hono {
  originals.set(copy, guardDispatches(original));
  return copy;
}

function isServed(served: Served, app: PlainHono): boolean {
  return served.app === app || originals.get(served.app) === app;
}

/**
 * Returns true if a new request for the current path is sent to a part of the served app. Hono
 * copies a nested app's routes, so their handlers are all that links it to its parent.
 */
function repeatsOnPart(served: Served, app: PlainHono, request: Request): boolean {
  if (request === served.request || getPath(request) !== getPath(served.request)) return false;
  return !handlersOf(app).isDisjointFrom(handlersOf(served.app));
}

function handlersOf({ routes }: Routes): ReadonlySet<unknown> {
  return new Set(routes.map(({ handler }) => findTargetHandler(handler)));
}
