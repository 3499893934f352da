// The part of a socket that both ends of a connection use. Implementations are TCP and TLS sockets, and pairs of queues in
// tests.

import { systemClock } from "@quorate/contracts";

/** How long the other side may take to read the last bytes, in ms. */
const LINGER_MS = 3000;

/** A way for bytes to the other side. */
export type ByteChannel = {
  /** False if the channel wants to be drained before more comes. The bytes are not changed afterwards. */
  write(bytes: Uint8Array): boolean;
  /** Sends what was written, then ends. Also ends if the other side does not read it soon. */
  end(): void;
  /** Ends at once; unsent bytes are lost. */
  destroy(): void;
  /** Takes no more bytes from the other side until `resume`. */
  pause(): void;
  resume(): void;
  /** Bytes that were written and that the other side has not taken. */
  bufferedBytes(): number;
};

export type ByteChannelEvents = {
  onData(bytes: Uint8Array): void;
  onDrain(): void;
  /** Called once, whichever side ended it; `reason` is for people. */
  onClose(reason: string): void;
};

/** Opens a channel to an endpoint such as `tcp://127.0.0.1:8201`. */
export type Dial = (
  endpoint: string,
  events: ByteChannelEvents & { onOpen(): void },
) => ByteChannel;

/** The channel of a socket, whose events go to its `ByteChannelEvents`. */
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
