// Prepares the Hono app of an application for `app.route`, whichever class or copy of Hono made it.
//
// `route` wraps the handlers of an app in the app's `onError`, unless that is Hono's default. But
// it recognises only the default of its own copy of Hono. The default of another copy would turn
// every redirect to the leader into a plain 500. So the copy that made the app does the wrapping.

import { Hono } from "hono";
import type { HonoBase } from "hono/hono-base";
import { TrieRouter } from "hono/router/trie-router";
import { findTargetHandler } from "hono/utils/handler";
import type { Routes } from "./route-list.ts";

/** Returns an app of our copy of Hono with the same routes, and with the effect of `onError`. */
export function mountable(original: Routes): Hono {
  // `basePath` returns a plain HonoBase, even for a subclass with another constructor.
  const TheirHono = original.basePath("/").constructor as typeof HonoBase;
  const wrapped = new TheirHono({ router: new TrieRouter() });
  wrapped.route("/", original as Hono); // `route` accepts any type arguments
  const app = new Hono();
  app.routes = hidesHandlers(wrapped, original) ? original.routes : wrapped.routes;
  return app;
}

/**
 * Returns true for the wrappers of early releases of Hono 4. The check of roles would mistake their
 * handlers for middleware. They never call `onError` with a context of another copy anyway.
 */
function hidesHandlers(wrapped: Routes, original: Routes): boolean {
  const handlers = new Set(original.routes.map(({ handler }) => findTargetHandler(handler)));
  return wrapped.routes.some(({ handler }) => !handlers.has(findTargetHandler(handler)));
}
