// A long-lived response body, used for watches, change feeds and `/v1/events`.
//
// We don't use Hono's `streamSSE` because it queues every event that's written. This stream exposes
// backpressure instead: the source can check whether the client has read the previous bytes, and
// skip outdated results if the client is slow.

import type { Clock } from "@quorate/contracts";
import type { Watch } from "../../node/watches.ts";

export type StreamWriter = {
  /** Returns false until the client has read everything sent so far. */
  readonly isReady: () => boolean;
  readonly send: (bytes: Uint8Array) => void;
  readonly close: () => void;
};

/**
 * Filler bytes that are sent periodically to stop proxies from closing an idle stream and to detect
 * clients that have gone away.
 */
type KeepAlive = { readonly bytes: Uint8Array; readonly everyMs: number };

/**
 * Returns a stream of the bytes written by the source that `open` creates. The source's `resume` is
 * called when the client is ready for more, and its `end` is called when the client disconnects.
 * The source must not close the stream before `open` returns.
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
      // Send a keep-alive right away, because some proxies hold back the headers until the first
      // body byte and the first event may take a while.
      keepAlive();
    },
    pull: () => source.resume(),
    cancel() {
      cancelTimer();
      source.end();
    },
  });
}
