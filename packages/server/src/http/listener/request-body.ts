// Makes the lightweight requests of Hono's Node.js adapter tell the truth about their bodies. By
// themselves, they return an empty stream for a body that doesn't exist, and for one that's gone.

import type { HttpBindings } from "@hono/node-server";
import { mayCarryBody, observedRequest } from "../streams/observed-bodies.ts";

const UNAVAILABLE =
  "the request body is no longer available, because it has already been read, the response has " +
  "been sent or the client has disconnected; finish reading before responding, and use " +
  "`c.req.text()` or a similar method if you need the body more than once";

const unavailable = (): TypeError => new TypeError(UNAVAILABLE);
const rejecting = { value: (): Promise<never> => Promise.reject(unavailable()) };
const unavailableBody: PropertyDescriptorMap = {
  arrayBuffer: rejecting,
  blob: rejecting,
  bytes: rejecting,
  formData: rejecting,
  json: rejecting,
  text: rejecting,
  body: { get: () => new ReadableStream({ start: (stream) => stream.error(unavailable()) }) },
  bodyUsed: { value: true },
  clone: {
    value(): never {
      throw unavailable();
    },
  },
};
let prototypeWithoutBody: object | undefined;

/** Returns the request to pass to the app. Its body never ends early without an error. */
export function withKnownBody(request: Request, { incoming, outgoing }: HttpBindings): Request {
  if (!mayCarryBody(request)) return request;
  const isChunked = incoming.headers["transfer-encoding"] !== undefined;
  const length = incoming.headers["content-length"];
  if (length === "0") return request;
  if (length === undefined && !isChunked) {
    return Object.defineProperty(request, "body", { value: null });
  }

  // Leave a read that has begun alone. Failing it would let any client end the process, if the
  // handler has responded and no longer awaits it.
  const withdrawIfUnread = (): void => {
    if (incoming.readableFlowing === null) withdrawBody(request);
  };
  // Node.js discards an unread body in its own `finish` listener, so ours has to come first.
  outgoing.prependListener("finish", withdrawIfUnread);
  outgoing.on("close", () => {
    if (!incoming.complete) withdrawIfUnread();
  });

  // Hono's `bodyLimit` copies a chunked request with `new Request`, which only accepts a native
  // one. Other requests stay lightweight, because a native one is slow to create.
  return isChunked ? observedRequest(request, {}) : request;
}

/** Makes any later attempt to read the body of a lightweight request fail. */
export function withdrawBody(request: Request): void {
  // This happens for most writes, and is several times faster than defining each property.
  const prototype: object = (prototypeWithoutBody ??= Object.create(
    Object.getPrototypeOf(request),
    unavailableBody,
  ));
  Object.setPrototypeOf(request, prototype);
}
