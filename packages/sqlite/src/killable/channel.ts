// The bytes of the messages: a length, and the value in the format of V8.
//
// The IPC of `fork` cannot be read while SQLite waits for a function. And the blobs that it returns
// share one buffer, so `new Float32Array(blob.buffer)` would contain the whole message.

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

/** Joins the chunks of a socket to messages. */
export class MessageDecoder {
  #chunks: Buffer[] = [];
  #sizeBytes = 0;
  /** Joining the chunks before a large message is complete would take quadratic time. */
  #neededBytes = LENGTH_BYTES;

  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#sizeBytes += chunk.length;
  }

  /** Returns undefined until the next message is complete. */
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

/** The end of the socket in the read process. It ends that process when the node has ended. */
export class BlockingChannel {
  readonly #decoder = new MessageDecoder();
  readonly #buffer = Buffer.alloc(64 * 1024);

  send(message: unknown): void {
    const bytes = encodeMessage(message);
    for (let sent = 0; sent < bytes.length; ) sent += orExit(() => writeSync(CHANNEL, bytes, sent));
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
