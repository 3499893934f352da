// Short arrays of bytes as parts of larger buffers. A buffer of its own costs ten times as much as filling such an array.

import { bytes, checkArgument } from "./shape.ts";

const BUFFER_BYTES = 8192;
const MAX_SHARED_BYTES = BUFFER_BYTES / 4;

/** Makes arrays that share buffers. Each keeps its whole buffer in memory, so use one pool for arrays of similar lifetime. */
export class BytePool {
  #buffer = new ArrayBuffer(0);
  #usedBytes = 0;

  /** Returns zeros. No other array of the pool overlaps them. */
  allocate(sizeBytes: number): Uint8Array {
    if (sizeBytes > MAX_SHARED_BYTES) return new Uint8Array(sizeBytes);
    // A buffer that was transferred to another thread has the length 0.
    if (this.#usedBytes + sizeBytes >= this.#buffer.byteLength) {
      this.#buffer = new ArrayBuffer(BUFFER_BYTES);
      this.#usedBytes = 0;
    }
    const part = new Uint8Array(this.#buffer, this.#usedBytes, sizeBytes);
    this.#usedBytes += sizeBytes;
    return part;
  }

  copy(source: Uint8Array): Uint8Array {
    checkArgument(bytes, "source", source);
    // The constructor does not fill the new buffer with zeros first.
    if (source.length > MAX_SHARED_BYTES) return new Uint8Array(source);
    const part = this.allocate(source.length);
    part.set(source);
    return part;
  }
}
