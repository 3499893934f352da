// Notices an app that was nested before app-parts.ts had loaded. Nothing links it to the app that
// we serve, but the two have the same handlers, so we look at what Hono's default router matches.

import type { Context, Handler } from "hono";
import type { HonoBase } from "hono/hono-base";
import type { Result } from "hono/router";
import { SmartRouter } from "hono/router/smart-router";
import { findTargetHandler } from "hono/utils/handler";
import { isRoute } from "./route-list.ts";

type Matches = Result<[Handler, HonoBase["routes"][number]]>;
type Router = { match: (this: Router, method: string, path: string) => Matches };
/** Returns a response in the app's place, or undefined to let the app handle the request. */
type Interceptor = (c: Context) => Response | Promise<Response> | undefined;

const interceptors = new WeakMap<object, Interceptor>();
const knownRouters = new WeakSet<object>();

/** Calls `interceptor` whenever an unknown app is about to run one of the routes of `app`. */
export function interceptCopies(app: HonoBase, interceptor: Interceptor): void {
  for (const { handler } of app.routes.filter(isRoute)) {
    interceptors.set(findTargetHandler(handler), interceptor);
  }
}

export function markAsKnown(app: HonoBase): void {
  knownRouters.add(app.router);
}

const routers: Router = SmartRouter.prototype;
const { match: firstMatch } = routers;

// A router only uses this method once, because `firstMatch` gives it a `match` of its own.
routers.match = function (method, path) {
  const matches = firstMatch.call(this, method, path);
  if (knownRouters.has(this)) return matches;
  const { match } = this;
  this.match = (...request) => intercepted(match.apply(this, request));
  return intercepted(matches);
};

/** Wraps the first handler instead of adding one, so that the app sees the same routes. */
function intercepted(matches: Matches): Matches {
  const [entries, ...rest] = matches;
  const interceptor = entries.map(([entry]) => interceptorOf(entry)).find(Boolean);
  if (interceptor === undefined || entries[0] === undefined) return matches;
  const [[handler, route], parameters] = entries[0];
  const first: Handler = (c, next) => interceptor(c) ?? handler(c, next);
  return [[[[first, route], parameters], ...entries.slice(1)], ...rest] as Matches;
}

/** `entry` could be anything, because an application may use the router without a Hono app. */
function interceptorOf(entry: unknown): Interceptor | undefined {
  const handler = Array.isArray(entry) ? entry[0] : undefined;
  return typeof handler === "function" ? interceptors.get(findTargetHandler(handler)) : undefined;
}
