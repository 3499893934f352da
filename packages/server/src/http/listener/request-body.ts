// Prepares requests that don't have a Content-Length. Middleware such as Hono's `bodyLimit` reads
// their body and then calls `new Request(c.req.raw)`, which throws for the lightweight requests of
// Hono's Node.js adapter. Other requests stay lightweight, because a native one is slow to create.

import type { IncomingMessage } from "node:http";
import { mayCarryBody, observedRequest } from "../streams/observed-bodies.ts";

/** Returns a native request if the body is chunked, and otherwise `request` itself. */
export function withKnownBody(request: Request, incoming: IncomingMessage): Request {
  const { headers } = incoming;
  if (headers["content-length"] !== undefined || !mayCarryBody(request)) return request;
  if (headers["transfer-encoding"] !== undefined) {
    return observedRequest(request, { onStart: () => checkIsUnread(incoming) });
  }
  // Without either header there's no body, although the adapter would return an empty stream.
  return Object.defineProperty(request, "body", { value: null });
}

/** The adapter would return an empty stream for a body that's gone, or one that never ends. */
function checkIsUnread({ readableDidRead, destroyed, complete }: IncomingMessage): void {
  if (!readableDidRead && (complete || !destroyed)) return;
  throw new TypeError(
    "the request body is no longer available, because the response has been sent or the client " +
      "has disconnected; read the body before responding",
  );
}
