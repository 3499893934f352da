// Wraps request and response bodies in order to count their bytes or end them early.

import type { Context } from "hono";
import { bindingsOf } from "../context.ts";

type Observer = {
  readonly onBytes?: (bytes: Uint8Array) => void;
  /** Called before each chunk is forwarded. Return true to drop the chunk and end the body. */
  readonly mustEnd?: () => boolean;
  readonly onEnd?: () => void;
};

/** The `Request` constructor throws if it's given a body with one of these methods. */
const methodsWithoutBody = ["GET", "HEAD", "TRACE"];

/** Calls `onBytes` for each chunk of the request body as a downstream handler reads it. */
export function observeRequestBody(c: Context, onBytes: (bytes: Uint8Array) => void): void {
  const request = c.req.raw;
  if (mayCarryBody(request) && !request.bodyUsed) c.req.raw = observedRequest(request, { onBytes });
}

export function mayCarryBody({ method }: Request): boolean {
  return !methodsWithoutBody.includes(method);
}

export function observedRequest(request: Request, observer: Observer): Request {
  const { url, method, headers, signal } = request;
  const body = observedBody(request, observer);
  return new Request(url, { method, headers, signal, body, duplex: "half" });
}

export function observedResponse(response: Response, observer: Observer): Response {
  const { body, status, headers } = response;
  if (body !== null) return new Response(observedBody(response, observer), { status, headers });
  observer.onEnd?.();
  return response;
}

/**
 * Wraps a response body so that it's cancelled when the request ends. Middleware can discard a
 * response without cancelling its body, which would otherwise leave a watch or download holding its
 * slot forever.
 */
export function endingWithRequest(
  c: Context,
  body: ReadableStream<Uint8Array> | string,
): ReadableStream<Uint8Array> | string {
  if (typeof body === "string") return body;
  const reader = body.getReader();
  onRequestEnd(c, () => {
    // `cancel` rejects if the body has already failed, in which case there's nothing left to clean
    // up.
    reader.cancel().catch(() => {});
  });
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    const chunk = await reader.read();
    if (chunk.done) controller.close();
    else controller.enqueue(chunk.value);
  };
  return new ReadableStream({ pull, cancel: () => reader.cancel() }, { highWaterMark: 0 });
}

/**
 * Calls `onEnd` once the response has been sent or the client has disconnected. This only works for
 * requests that arrive through the node's own listener.
 */
export function onRequestEnd(c: Context, onEnd: () => void): void {
  const { outgoing } = bindingsOf(c);
  if (outgoing?.destroyed === true) onEnd();
  else outgoing?.once("close", onEnd);
}

/** Only reads from the original body on demand, so that nothing is buffered for a slow client. */
function observedBody(
  message: Request | Response,
  { onBytes, mustEnd, onEnd }: Observer,
): ReadableStream<Uint8Array> {
  let reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
  const cancel = async (): Promise<void> => {
    onEnd?.();
    await (reader ?? message.body)?.cancel();
  };
  const pull = async (controller: ReadableStreamDefaultController<Uint8Array>): Promise<void> => {
    reader ??= message.body?.getReader();
    // If the read fails, `cancel` notifies the observer and then rejects with the same error.
    const chunk = await reader?.read().catch(cancel);
    if (chunk?.value === undefined || mustEnd?.() === true) {
      await cancel();
      controller.close();
      return;
    }
    onBytes?.(chunk.value);
    controller.enqueue(chunk.value);
  };
  return new ReadableStream({ pull, cancel }, { highWaterMark: 0 });
}
