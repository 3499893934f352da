// The hash function for records, pages, requests and results. It mixes two 32-bit lanes in the
// style of MurmurHash3, which is enough to detect accidental differences but isn't
// cryptographically secure. Hashes are stored in snapshots and effects, so changing the algorithm
// changes both formats.

/**
 * Values are copied into a scratch buffer to be read a word at a time, which is cheaper than
 * creating a `DataView` for each one.
 */
const SCRATCH_BYTES = 8192;
const scratchBytes = new Uint8Array(SCRATCH_BYTES);
const scratch = new DataView(scratchBytes.buffer);

/**
 * Returns the length and hash of `bytes`, so that they can be compared later without keeping a full
 * copy in memory.
 */
export function fingerprintOf(bytes: Uint8Array): string {
  const hash = new Hash();
  hash.addBytes(bytes);
  const [first, second] = hash.finish();
  return `${bytes.length} ${first} ${second}`;
}

/** A 64-bit hash that gives the same result on every platform. */
export class Hash {
  #first = 0x243f6a88;
  #second = 0x13198a2e;

  /** Adds a 32-bit integer to the hash. */
  add(word: number): void {
    this.#first = mixFirst(this.#first, word);
    this.#second = mixSecond(this.#second, word);
  }

  addFloat(value: number): void {
    scratch.setFloat64(0, value);
    this.add(scratch.getInt32(0));
    this.add(scratch.getInt32(4));
  }

  addString(value: string): void {
    this.add(value.length);
    for (let index = 0; index < value.length; index++) this.add(value.charCodeAt(index));
  }

  addBytes(bytes: Uint8Array): void {
    this.add(bytes.length);
    for (let start = 0; start < bytes.length; start += SCRATCH_BYTES) {
      const isShort = bytes.length <= SCRATCH_BYTES;
      const part = isShort ? bytes : bytes.subarray(start, start + SCRATCH_BYTES);
      scratchBytes.set(part);
      this.addScratch(part.length);
    }
  }

  addScratch(sizeBytes: number): void {
    // Copy the fields into local variables so that they stay in registers during the loop.
    let first = this.#first;
    let second = this.#second;
    let offset = 0;
    for (; offset + 4 <= sizeBytes; offset += 4) {
      const word = scratch.getInt32(offset, true);
      first = mixFirst(first, word);
      second = mixSecond(second, word);
    }
    this.#first = first;
    this.#second = second;
    for (; offset < sizeBytes; offset++) this.add(scratch.getUint8(offset));
  }

  finish(): readonly [number, number] {
    return [avalanche(this.#first), avalanche(this.#second)];
  }
}

function mixFirst(lane: number, word: number): number {
  return Math.imul(rotate(lane ^ Math.imul(word, 0xcc9e2d51), 15), 0x1b873593);
}

function mixSecond(lane: number, word: number): number {
  return Math.imul(rotate((lane + Math.imul(word, 0x85ebca77)) | 0, 13), 0x9e3779b1);
}

function rotate(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}

/**
 * Spreads each bit across the whole lane, so that changes to two records don't cancel out when
 * their hashes are summed.
 */
function avalanche(lane: number): number {
  const once = Math.imul(lane ^ (lane >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
