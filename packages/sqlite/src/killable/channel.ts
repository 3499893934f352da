// Frames messages between a node and a read process. Each message is a length prefix followed by a
// V8-serialized value.
//
// We can't use the IPC channel from `fork`, because it can't be read while SQLite is blocked on a
// user-defined function. The blobs it returns also share one buffer, so `new
// Float32Array(blob.buffer)` would cover the entire message.

import { readSync, writeSync } from "node:fs";
import { Deserializer, Serializer } from "node:v8";
import { CHANNEL } from "./protocol.ts";

const LENGTH_BYTES = 6;

export function encodeMessage(message: unknown): Buffer {
  const serializer = new Serializer();
  serializer.writeRawBytes(new Uint8Array(LENGTH_BYTES));
  serializer.writeHeader();
  serializer.writeValue(message);
  const bytes = serializer.releaseBuffer();
  bytes.writeUIntLE(bytes.length - LENGTH_BYTES, 0, LENGTH_BYTES);
  return bytes;
}

/** Reassembles messages from the chunks read from a socket. */
export class MessageDecoder {
  #chunks: Buffer[] = [];
  #sizeBytes = 0;
  /**
   * Wait for this many bytes before concatenating chunks. Concatenating on every chunk would take
   * quadratic time for a large message.
   */
  #neededBytes = LENGTH_BYTES;

  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#sizeBytes += chunk.length;
  }

  /** Returns the next message, or undefined if it hasn't fully arrived yet. */
  take(): unknown {
    if (this.#sizeBytes < this.#neededBytes) return undefined;
    const bytes = Buffer.concat(this.#chunks);
    const end = LENGTH_BYTES + bytes.readUIntLE(0, LENGTH_BYTES);
    this.#neededBytes = end;
    if (bytes.length < end) return undefined;
    this.#chunks = bytes.length === end ? [] : [bytes.subarray(end)];
    this.#sizeBytes -= end;
    this.#neededBytes = LENGTH_BYTES;
    const deserializer = new Deserializer(bytes.subarray(LENGTH_BYTES, end));
    deserializer.readHeader();
    return deserializer.readValue();
  }
}

/** The read process's end of the socket. Exits the process if the node has gone away. */
export class BlockingChannel {
  readonly #decoder = new MessageDecoder();
  readonly #buffer = Buffer.alloc(64 * 1024);

  send(message: unknown): void {
    const bytes = encodeMessage(message);
    for (let sent = 0; sent < bytes.length;) sent += orExit(() => writeSync(CHANNEL, bytes, sent));
  }

  receive(): unknown {
    for (;;) {
      const message = this.#decoder.take();
      if (message !== undefined) return message;
      const count = orExit(() => readSync(CHANNEL, this.#buffer));
      this.#decoder.add(Buffer.from(this.#buffer.subarray(0, count)));
    }
  }
}

function orExit(transfer: () => number): number {
  try {
    return transfer() || process.exit();
  } catch {
    return process.exit();
  }
}
