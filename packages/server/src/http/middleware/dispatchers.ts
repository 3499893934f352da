// Recognizes the Hono middleware that hands a request to an app instead of passing it to the next
// handler. That app's routes don't have our user checks in front of them.

import { type Handler, Hono } from "hono";
import { methodOverride } from "hono/method-override";
import { mount } from "hono/mount";
import { findTargetHandler } from "hono/utils/handler";

// Hono doesn't mark these handlers, so their code is all that tells them from other middleware.
const mountCode = String(mount(() => new Response()));
const methodOverrideCode = String(methodOverride({ app: new Hono() }));

/** Returns true if `middleware` may hand requests with this method to an app. */
export function dispatchesToApp(middleware: Handler, method: string): boolean {
  const code = String(findTargetHandler(middleware));
  if (code === methodOverrideCode) return !["GET", "HEAD", "OPTIONS"].includes(method);
  return code === mountCode;
}
