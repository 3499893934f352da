// The part of a socket that clients and nodes use. TCP and TLS sockets implement it, and tests use
// pairs of queues.

import { systemClock } from "@quorate/contracts";

/** How long the other side may take to read the last bytes, in ms. */
const LINGER_MS = 3000;

/** One end of a connection that carries bytes. */
export type ByteChannel = {
  /**
   * Returns false if the writer should wait for `onDrain`. The caller must not change the bytes
   * afterwards.
   */
  write(bytes: Uint8Array): boolean;
  /**
   * Sends what was written, and then closes. Closes anyway if the other side does not read it soon.
   */
  end(): void;
  /** Closes at once. Unsent bytes are lost. */
  destroy(): void;
  /** Stops reading until `resume`. */
  pause(): void;
  resume(): void;
  /** Returns the number of bytes that were written but not yet sent. */
  bufferedBytes(): number;
};

export type ByteChannelEvents = {
  onData(bytes: Uint8Array): void;
  onDrain(): void;
  /**
   * Called once, whichever side has closed the channel. `reason` is a phrase for error messages.
   */
  onClose(reason: string): void;
};

/** Opens a channel to an endpoint such as `tcp://127.0.0.1:8201`. */
export type Dial = (
  endpoint: string,
  events: ByteChannelEvents & { onOpen(): void },
) => ByteChannel;

/** Wraps a socket of `node:net` or `node:tls`. The caller subscribes to the socket's events. */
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
