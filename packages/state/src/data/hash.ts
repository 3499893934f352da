// The hash of records, pages, requests and results: two 32-bit lanes, mixed in the manner of
// MurmurHash3. It detects accidental differences, not attacks. Snapshots and effects contain its
// values, so a change of this file changes their format.

/** Values are copied here to be read in words, which costs less than a `DataView` of each value. */
const SCRATCH_BYTES = 8192;
const scratchBytes = new Uint8Array(SCRATCH_BYTES);
const scratch = new DataView(scratchBytes.buffer);

/** Returns the length and the hash of bytes, which take less memory than a copy for comparisons. */
export function fingerprintOf(bytes: Uint8Array): string {
  const hash = new Hash();
  hash.addBytes(bytes);
  const [first, second] = hash.finish();
  return `${bytes.length} ${first} ${second}`;
}

/** A hash of 64 bits that is the same on every platform. */
export class Hash {
  #first = 0x243f6a88;
  #second = 0x13198a2e;

  /** Adds an integer of 32 bits. */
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
    // The loop uses local variables, which stay in registers, instead of the fields.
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

/** Spreads each bit over the lane, so that the changes of two records do not cancel in a sum. */
function avalanche(lane: number): number {
  const once = Math.imul(lane ^ (lane >>> 16), 0x85ebca6b);
  const twice = Math.imul(once ^ (once >>> 13), 0xc2b2ae35);
  return twice ^ (twice >>> 16);
}
