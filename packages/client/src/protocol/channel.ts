// The minimal socket interface that clients and nodes rely on. It's backed by TCP or TLS sockets in
// production and by in-memory queues in tests.

import { systemClock } from "@quorate/contracts";

/** How long a graceful close waits for the other end to read any remaining data, in ms. */
const LINGER_MS = 3000;

/** One end of a bidirectional byte stream. */
export type ByteChannel = {
  /**
   * Writes `bytes`, which the caller must not modify afterwards. Returns false to signal
   * backpressure, in which case the caller should wait for `onDrain`.
   */
  write(bytes: Uint8Array): boolean;
  /**
   * Flushes buffered data and then closes the channel. If the other end doesn't read the data
   * promptly, the channel is closed anyway.
   */
  end(): void;
  /** Closes the channel immediately, discarding any unsent data. */
  destroy(): void;
  /** Stops reading until `resume` is called. */
  pause(): void;
  resume(): void;
  /** Returns the number of bytes that have been written but not yet sent. */
  bufferedBytes(): number;
};

export type ByteChannelEvents = {
  onData(bytes: Uint8Array): void;
  onDrain(): void;
  /**
   * Called exactly once, regardless of which end closed the channel. `reason` is a phrase for use
   * in error messages.
   */
  onClose(reason: string): void;
};

/** Opens a channel to an endpoint such as `tcp://127.0.0.1:8201`. */
export type Dial = (
  endpoint: string,
  events: ByteChannelEvents & { onOpen(): void },
) => ByteChannel;

/**
 * Wraps a `node:net` or `node:tls` socket as a `ByteChannel`. The caller is responsible for
 * subscribing to the socket's events.
 */
export function channelOf(socket: {
  readonly writableLength: number;
  write(bytes: Uint8Array): boolean;
  readonly destroyed: boolean;
  once(event: "close", listener: () => void): unknown;
  destroySoon(): void;
  destroy(): unknown;
  pause(): unknown;
  resume(): unknown;
}): ByteChannel {
  return {
    write: (bytes) => socket.write(bytes),
    end() {
      if (socket.destroyed) return;
      socket.destroySoon();
      const cancel = systemClock.schedule(
        systemClock.now() + LINGER_MS,
        () => void socket.destroy(),
      );
      socket.once("close", cancel);
    },
    destroy: () => void socket.destroy(),
    pause: () => void socket.pause(),
    resume: () => void socket.resume(),
    bufferedBytes: () => socket.writableLength,
  };
}
