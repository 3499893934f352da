// Prepares requests that don't have a Content-Length. Middleware such as Hono's `bodyLimit` reads
// their body and then calls `new Request(c.req.raw)`, which throws for the lightweight requests of
// Hono's Node.js adapter. Other requests stay lightweight, because a native one is slow to create.

import type { IncomingHttpHeaders } from "node:http";
import { mayCarryBody, observedRequest } from "../streams/observed-bodies.ts";

/** Returns a native request if the body is chunked, and otherwise `request` itself. */
export function withKnownBody(request: Request, headers: IncomingHttpHeaders): Request {
  if (headers["content-length"] !== undefined || !mayCarryBody(request)) return request;
  if (headers["transfer-encoding"] !== undefined) return observedRequest(request, {});
  // Without either header there's no body, although the adapter would return an empty stream.
  return Object.defineProperty(request, "body", { value: null });
}
