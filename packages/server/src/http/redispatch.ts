// Middleware such as Hono's `methodOverride` dispatches a request a second time by calling `fetch`
// on the application's own app. That app has none of our checks, so the request could reach any of
// its routes. We therefore send these requests through the service again.

import type { Hono } from "hono";
import type { ServiceEnv } from "./context.ts";

const redirectedApps = new WeakSet<Hono>();

/** Redirects `app.fetch`, but only when it's given the `c.env` of a request for this same app. */
export function redispatchThroughService(app: Hono): void {
  if (redirectedApps.has(app)) return;
  redirectedApps.add(app);
  const { fetch } = app;
  app.fetch = (request, env, ...rest) => {
    const bindings = env as ServiceEnv["Bindings"] | undefined;
    if (bindings?.served?.app !== app) return fetch(request, env, ...rest);
    return bindings.served.handle(request, bindings);
  };
}
