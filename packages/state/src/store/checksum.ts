// The checksum of a record: two lanes in the manner of MurmurHash3. It reveals accidents, not
// attacks. Snapshots and batches contain checksums, so a change here is a change of their format.

/** Two 32-bit integers. A sum of checksums wraps around in each lane. */
export type Checksum = readonly [number, number];

const scratch = new DataView(new ArrayBuffer(8));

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

  addString(text: string): void {
    this.add(text.length);
    for (let index = 0; index < text.length; index++) this.add(text.charCodeAt(index));
  }

  addBytes(bytes: Uint8Array): void {
    this.add(bytes.length);
    // Local variables stay in registers, and fields do not.
    let first = this.#first;
    let second = this.#second;
    let offset = 0;
    for (; offset + 4 <= bytes.length; offset += 4) {
      const low = (bytes[offset] ?? 0) | ((bytes[offset + 1] ?? 0) << 8);
      const high = (bytes[offset + 2] ?? 0) | ((bytes[offset + 3] ?? 0) << 8);
      const word = low | (high << 16);
      first = mixFirst(first, word);
      second = mixSecond(second, word);
    }
    this.#first = first;
    this.#second = second;
    for (; offset < bytes.length; offset++) this.add(bytes[offset] ?? 0);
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
