// TCP is a byte stream with no message boundaries, so each message is sent as a length-prefixed
// frame.

import type { Socket } from "node:net";

export const MAX_MESSAGE_BYTES = 8 * 1024 * 1024;
const HEADER_BYTES = 4;

/** Writes a frame. Frames written in the same tick are batched into a single write. */
export function writeFrame(socket: Socket, message: Uint8Array): void {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32BE(message.length);
  socket.cork();
  socket.write(header);
  socket.write(message);
  process.nextTick(() => socket.uncork());
}

/**
 * Calls `onMessage` for each complete frame. If a frame has an invalid length, this closes the
 * socket and calls `onGarbage`.
 */
export function readFrames(
  socket: Socket,
  receiver: { onMessage(message: Uint8Array): void; onGarbage(detail: string): void },
): void {
  /** The length of the message being read, or undefined if we're waiting for a header. */
  let messageBytes: number | undefined;
  socket.on("readable", () => {
    while (!socket.destroyed) {
      const wantedBytes = messageBytes ?? HEADER_BYTES;
      const bytes: Buffer | null = socket.read(wantedBytes);
      // At the end of the stream, `read` returns whatever is left, which may be an incomplete
      // frame.
      if (bytes === null || bytes.length < wantedBytes) return;
      if (messageBytes !== undefined) {
        messageBytes = undefined;
        receiver.onMessage(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
        continue;
      }
      messageBytes = bytes.readUInt32BE();
      if (messageBytes === 0 || messageBytes > MAX_MESSAGE_BYTES) {
        socket.destroy();
        receiver.onGarbage(`invalid frame length of ${messageBytes} bytes`);
      }
    }
  });
}
