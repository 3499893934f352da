// Middleware such as Hono's `methodOverride` dispatches a request a second time by calling `fetch`
// on one of the application's apps. Those have none of our checks, so the request could reach any
// of their routes. We therefore send these requests through the service again.

import { type Env, Hono as PlainHono, type Schema } from "hono";
import type { HonoOptions } from "hono/hono-base";
import type { BlankEnv, BlankSchema } from "hono/types";
import { getPath } from "hono/utils/url";
import type { ServiceEnv } from "./context.ts";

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

/** Maps each guarded app to the apps that a service may be given in its place, including itself. */
const standIns = new WeakMap<PlainHono, WeakSet<object>>();

/** Guards an app, along with any that are later derived from it or nested in it, and returns it. */
export function guardDispatches(app: PlainHono, standIn: PlainHono = app): PlainHono {
  if (standIns.get(app)?.add(standIn) !== undefined) return app;
  const servedAs = new WeakSet<object>([app, standIn]);
  standIns.set(app, servedAs);
  const { fetch, basePath, route } = app;
  return Object.assign(app, {
    fetch: (request: Request, env?: ServiceEnv["Bindings"], context?: never) => {
      const served = env?.served;
      const needsChecks =
        served && (servedAs.has(served.app) || isOverride(request, served.request));
      return needsChecks ? served.handle(request, { ...env }) : fetch(request, env, context);
    },
    basePath: (path: string) => guardDispatches(basePath.call(app, path) as PlainHono),
    route: (path: string, nested: PlainHono) => route.call(app, path, guardDispatches(nested)),
  });
}

/** Other requests are for an app that's mounted or called directly, so they must stay with it. */
function isOverride(request: Request, original: Request): boolean {
  return request.method !== original.method && getPath(request) === getPath(original);
}
