// TCP carries a stream of bytes, so each message travels in a frame: its size, and then its bytes.

import type { Socket } from "node:net";

export const MAX_MESSAGE_BYTES = 8 * 1024 * 1024;
const HEADER_BYTES = 4;

/** Writes a frame. The frames of one turn of the event loop leave in one write. */
export function writeFrame(socket: Socket, message: Uint8Array): void {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeUInt32BE(message.length);
  socket.cork();
  socket.write(header);
  socket.write(message);
  process.nextTick(() => socket.uncork());
}

/** Passes on the message of each whole frame. Closes the socket after an impossible size. */
export function readFrames(
  socket: Socket,
  receiver: { onMessage(message: Uint8Array): void; onGarbage(detail: string): void },
): void {
  /** Undefined while the next bytes are a header. */
  let messageBytes: number | undefined;
  socket.on("readable", () => {
    while (!socket.destroyed) {
      const wantedBytes = messageBytes ?? HEADER_BYTES;
      const bytes: Buffer | null = socket.read(wantedBytes);
      // At the end of the stream, `read` returns the rest, which may be half a frame.
      if (bytes === null || bytes.length < wantedBytes) return;
      if (messageBytes !== undefined) {
        messageBytes = undefined;
        receiver.onMessage(new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length));
        continue;
      }
      messageBytes = bytes.readUInt32BE();
      if (messageBytes === 0 || messageBytes > MAX_MESSAGE_BYTES) {
        socket.destroy();
        receiver.onGarbage(`a frame cannot have ${messageBytes} bytes`);
      }
    }
  });
}
