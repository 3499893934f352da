// Allocates short byte arrays as views of larger buffers. For a short array, allocating a separate
// buffer costs ten times as much as filling it.

const BUFFER_BYTES = 8192;
const MAX_SHARED_BYTES = BUFFER_BYTES / 4;

/**
 * Allocates arrays that share buffers. Each array keeps its whole buffer in memory, so use one pool
 * only for arrays of similar lifetime.
 */
export class BytePool {
  #buffer = new ArrayBuffer(0);
  #usedBytes = 0;

  /** Returns an array of zeros that overlaps no other array of the pool. */
  allocate(sizeBytes: number): Uint8Array {
    if (sizeBytes > MAX_SHARED_BYTES) return new Uint8Array(sizeBytes);
    // This also replaces a buffer that was transferred to another thread: its length is 0.
    if (this.#usedBytes + sizeBytes >= this.#buffer.byteLength) {
      this.#buffer = new ArrayBuffer(BUFFER_BYTES);
      this.#usedBytes = 0;
    }
    const part = new Uint8Array(this.#buffer, this.#usedBytes, sizeBytes);
    this.#usedBytes += sizeBytes;
    return part;
  }

  copy(source: Uint8Array): Uint8Array {
    // Faster than `allocate`, because this constructor does not fill the buffer with zeros first.
    if (source.length > MAX_SHARED_BYTES) return new Uint8Array(source);
    const part = this.allocate(source.length);
    part.set(source);
    return part;
  }
}
