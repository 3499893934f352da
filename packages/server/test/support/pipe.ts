// Connections without sockets: the bytes of one end arrive at the other one a turn of the event
// loop later.

import type { ByteChannel, ByteChannelEvents } from "@quorate/client";

/** One end of a connection. */
export type End = {
  readonly channel: ByteChannel;
  /** The sizes of all writes at this end. */
  readonly writes: readonly number[];
  /** While true, nothing that is written here arrives, and the channel reports that it is full. */
  isStalled: boolean;
  /** True while this end takes no bytes. */
  readonly isPaused: boolean;
};

/** Connects two listeners. */
export function pipe(events: { near(): ByteChannelEvents; far(): ByteChannelEvents }): {
  readonly near: End;
  readonly far: End;
  /** Cuts the connection. Bytes in flight are lost. */
  readonly cut: (reason: string) => void;
} {
  let isOpen = true;
  const cut = (reason: string): void => {
    if (!isOpen) return;
    isOpen = false;
    setImmediate(() => {
      events.near().onClose(reason);
      events.far().onClose(reason);
    });
  };
  const endOf = (other: () => ByteChannelEvents): End => {
    const writes: number[] = [];
    let bufferedBytes = 0;
    const state = { isStalled: false, isPaused: false };
    const channel: ByteChannel = {
      write(bytes) {
        writes.push(bytes.length);
        if (state.isStalled) {
          bufferedBytes += bytes.length;
          return false;
        }
        setImmediate(() => {
          if (isOpen) other().onData(bytes);
        });
        return true;
      },
      end: () => void setImmediate(() => cut("the other side has ended the connection")),
      destroy: () => cut("the connection was destroyed"),
      pause: () => void (state.isPaused = true),
      resume: () => void (state.isPaused = false),
      bufferedBytes: () => bufferedBytes,
    };
    return Object.assign(state, { writes, channel });
  };
  return { near: endOf(() => events.far()), far: endOf(() => events.near()), cut };
}
