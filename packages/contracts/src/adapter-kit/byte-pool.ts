// Allocates small byte arrays as views into larger buffers, because giving a small array its own
// buffer costs ten times as much as filling it.

const BUFFER_BYTES = 8192;
/** Larger arrays get a buffer of their own. */
export const MAX_SHARED_BYTES: number = BUFFER_BYTES / 4;

/**
 * Allocates byte arrays from shared buffers. A single live array keeps its entire buffer from being
 * garbage collected, so only share a pool between arrays with similar lifetimes.
 */
export class BytePool {
  #buffer = new ArrayBuffer(0);
  #usedBytes = 0;

  /** Returns a zero-filled array that doesn't overlap any other array from this pool. */
  allocate(sizeBytes: number): Uint8Array {
    if (sizeBytes > MAX_SHARED_BYTES) return new Uint8Array(sizeBytes);
    // A buffer that has been transferred to another thread has length 0, so this check replaces it
    // too.
    if (this.#usedBytes + sizeBytes >= this.#buffer.byteLength) {
      this.#buffer = new ArrayBuffer(BUFFER_BYTES);
      this.#usedBytes = 0;
    }
    const part = new Uint8Array(this.#buffer, this.#usedBytes, sizeBytes);
    this.#usedBytes += sizeBytes;
    return part;
  }

  copy(source: Uint8Array): Uint8Array {
    // For large arrays, the copy constructor is faster than `allocate` because it skips
    // zero-filling the buffer.
    if (source.length > MAX_SHARED_BYTES) return new Uint8Array(source);
    const part = this.allocate(source.length);
    part.set(source);
    return part;
  }
}
