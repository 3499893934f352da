// The checksum of a record: two 32-bit lanes, mixed in the manner of MurmurHash3. It detects
// accidental corruption, not attacks. Snapshots and effects contain checksums, so a change of this
// function changes their format.

/** Two 32-bit integers. A sum of checksums wraps around in each lane. */
export type Checksum = readonly [number, number];

/** Values are copied here to be read in words, which costs less than a `DataView` of each value. */
const SCRATCH_BYTES = 8192;
const scratchBytes = new Uint8Array(SCRATCH_BYTES);
const scratch = new DataView(scratchBytes.buffer);

/** Returns the checksum of a record. It is the same on every platform. */
export function recordChecksum(
  table: string,
  key: string,
  value: Uint8Array,
  deadlineMs: number | undefined,
): Checksum {
  const hash = new Hash();
  hash.addString(table);
  hash.addString(key);
  hash.addBytes(value);
  if (deadlineMs !== undefined) {
    scratch.setFloat64(0, deadlineMs);
    hash.add(scratch.getInt32(0));
    hash.add(scratch.getInt32(4));
  }
  return hash.finish();
}

export function isSameChecksum(one: Checksum, other: Checksum): boolean {
  return one[0] === other[0] && one[1] === other[1];
}

class Hash {
  #first = 0x243f6a88;
  #second = 0x13198a2e;

  add(word: number): void {
    this.#first = mixFirst(this.#first, word);
    this.#second = mixSecond(this.#second, word);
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

  finish(): Checksum {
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
