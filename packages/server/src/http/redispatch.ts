// Middleware such as Hono's `methodOverride` dispatches a request a second time by calling `fetch`
// on the application's own app. That app has none of our checks, so the request could reach any of
// its routes. We therefore send these requests through the service again.

import type { Hono } from "hono";
import type { ServiceEnv } from "./context.ts";

/** The apps that services have been given. Several nodes in one process may share an app. */
const servedApps = new WeakSet<Hono>();

/** Makes sure that requests for this app can't be dispatched again without the service's checks. */
export function redispatchThroughService(app: Hono): void {
  if (!servedApps.has(app)) redirectFetch({ from: app, whenServing: app });
  servedApps.add(app);
}

/** Redirects an app's `fetch` if it's given the `c.env` of a request for `whenServing`. */
export function redirectFetch({ from, whenServing }: { from: Hono; whenServing: Hono }): void {
  const { fetch } = from;
  from.fetch = (request, env, ...rest) => {
    const bindings = env as ServiceEnv["Bindings"] | undefined;
    if (bindings?.served?.app !== whenServing) return fetch(request, env, ...rest);
    return bindings.served.handle(request, bindings);
  };
}
