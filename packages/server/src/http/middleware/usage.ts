// Counts a response's bytes and event streams against the client's limits. Also ends an event stream
// if the client loses access.

import type { Context } from "hono";
import { matchedRoutes } from "hono/route";
import { bindingsOf, scopeOf } from "../context.ts";
import { replaceResponse } from "../responses/success.ts";
import { isRoute } from "../route-list.ts";
import { observedResponse, onRequestEnd } from "../streams/observed-bodies.ts";

/**
 * Counts a response against the client's limits. Throws `QUORATE_RATE_LIMITED` if it would exceed
 * the watch limit.
 */
export function countResponse(c: Context): void {
  checkIsResponse(c);
  if (isRestrictedStream(c)) countWatch(c);
  const { caller } = scopeOf(c);
  if (!caller.hasByteLimit) return;
  const onBytes = (bytes: Uint8Array): void => caller.countBytes(bytes.length);
  replaceResponse(c, observedResponse(c.res, { onBytes }));
}

/**
 * Hono lets a handler return any value. Catch that here, because the listener would otherwise fail
 * without sending problem details.
 */
function checkIsResponse(c: Context): void {
  // Avoid `instanceof`, which fails if the application has replaced the global `Response` class.
  if (c.finalized && typeof c.res.arrayBuffer === "function") return;
  c.res = undefined;
  const method = c.req.method === "HEAD" ? "GET" : c.req.method;
  const { path } = matchedRoutes(c).find(isRoute) ?? c.req;
  throw new Error(
    `route ${method} ${path} didn't return a Response; handlers must return the result ` +
      "of `respond` or `c.json`, and middleware must `await next()`",
  );
}

function isRestrictedStream(c: Context): boolean {
  const { control, permissions } = scopeOf(c).caller;
  if (c.req.method === "HEAD" || (control.isOpen && permissions === undefined)) return false;
  if (c.res === bindingsOf(c).jsonResponse) return false;
  return c.res.headers.get("content-type")?.startsWith("text/event-stream") === true;
}

function countWatch(c: Context): void {
  const { caller, streamedActions } = scopeOf(c);
  const response = c.res;
  let release: () => void;
  try {
    release = caller.countWatch();
  } catch (error) {
    void response.body?.cancel();
    // Clear the response, or Hono will copy the stream's headers to the error response.
    c.res = undefined;
    throw error;
  }

  let isAllowed = true;
  const isAuthorized = streamedActions.length > 0 || caller.permissions?.hasUser === true;
  const permissions = isAuthorized ? caller.permissions : undefined;
  const stopChecking = permissions?.keepChecking(streamedActions, () => {
    isAllowed = false;
  });
  const onEnd = (): void => {
    release();
    stopChecking?.();
  };
  onRequestEnd(c, onEnd);
  const mustEnd = (): boolean => !isAllowed || caller.refresh() !== undefined;
  replaceResponse(c, observedResponse(response, { onEnd, mustEnd }));
}
