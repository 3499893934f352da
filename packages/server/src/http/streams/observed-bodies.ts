// Wraps the bodies of requests and responses, to count their bytes or to end them early.

import type { Context } from "hono";
import type { ServiceEnv } from "../context.ts";

type Observer = {
  readonly onBytes?: (bytes: Uint8Array) => void;
  /** Called before each chunk is passed on. If it returns true, the body ends instead. */
  readonly mustEnd?: () => boolean;
  readonly onEnd?: () => void;
};

/** The constructor of `Request` rejects a body with these methods. */
const methodsWithoutBody = ["GET", "HEAD", "TRACE"];

/** Calls `onBytes` for each chunk of the request's body that a later handler reads. */
export function observeRequestBody(c: Context, onBytes: (bytes: Uint8Array) => void): void {
  const request = c.req.raw;
  const { url, method, headers, signal } = request;
  if (methodsWithoutBody.includes(method) || request.bodyUsed) return;
  const body = observedBody(request, { onBytes });
  c.req.raw = new Request(url, { method, headers, signal, body, duplex: "half" });
}

export function observedResponse(response: Response, observer: Observer): Response {
  const { body, status, headers } = response;
  if (body !== null) return new Response(observedBody(response, observer), { status, headers });
  observer.onEnd?.();
  return response;
}

/**
 * Returns the same body, which ends at the latest with its request. A middleware may drop a
 * response without cancelling its body, and a watch or a download would keep its place forever.
 */
export function endingWithRequest(
  c: Context,
  body: ReadableStream<Uint8Array> | string,
): ReadableStream<Uint8Array> | string {
  if (typeof body === "string") return body;
  const reader = body.getReader();
  onRequestEnd(c, () => {
    // A body that has failed has ended already.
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
 * Calls `onEnd` once a response has been sent or the client has left. Only the node's own listener
 * reports that.
 */
export function onRequestEnd(c: Context<ServiceEnv>, onEnd: () => void): void {
  const outgoing = c.env?.outgoing;
  if (outgoing?.destroyed === true) onEnd();
  else outgoing?.once("close", onEnd);
}

/** Reads the original body only on demand, so that a slow client needs no additional memory. */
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
    // If the original body has failed, `cancel` rejects with the same error.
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
