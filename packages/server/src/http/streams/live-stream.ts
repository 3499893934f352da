// The body of a response that stays open. Watches, change feeds and `/v1/events` are built on it.
//
// Hono's `streamSSE` queues every event that is written. Here the source asks whether the client
// has read the previous bytes, so it can skip outdated results for a slow client.

import type { Clock } from "@quorate/contracts";
import type { Watch } from "../../node/watches.ts";

/** The sending end of a stream. */
export type StreamWriter = {
  /** Returns false while the client has not read all earlier bytes. */
  readonly isReady: () => boolean;
  readonly send: (bytes: Uint8Array) => void;
  readonly close: () => void;
};

/**
 * Bytes without a meaning that are sent regularly. They keep proxies from closing a quiet stream,
 * and they reveal a client that is gone.
 */
type KeepAlive = { readonly bytes: Uint8Array; readonly everyMs: number };

/**
 * Returns a stream of the bytes that a source sends. The source is resumed when the client has
 * read, and ended when the client has left. It must not close the stream before `open` returns.
 */
export function liveStream(
  clock: Clock,
  { bytes, everyMs }: KeepAlive,
  open: (writer: StreamWriter) => Watch,
): ReadableStream<Uint8Array> {
  let source: Watch;
  let cancelTimer = (): void => {};
  return new ReadableStream({
    start(stream) {
      const isReady = (): boolean => (stream.desiredSize ?? 0) > 0;
      const close = (): void => {
        cancelTimer();
        stream.close();
      };
      const keepAlive = (): void => {
        if (isReady()) stream.enqueue(bytes);
        cancelTimer = clock.schedule(clock.now() + everyMs, keepAlive);
      };
      source = open({ isReady, send: (chunk) => stream.enqueue(chunk), close });
      // Some proxies forward the headers only with the first byte, and the first event may be late.
      keepAlive();
    },
    pull: () => source.resume(),
    cancel() {
      cancelTimer();
      source.end();
    },
  });
}
