// Keys are stored as CESU-8, which applies the UTF-8 encoding to each UTF-16 code unit separately.
// This makes the encoded bytes sort in the same order as JavaScript's `<` operator on strings.
// Standard UTF-8 wouldn't, because it sorts emoji after U+FFFF.

import { maxKeyLength } from "../definition/table.ts";

export function keyBytesOf(key: string): number {
  let sizeBytes = key.length;
  for (let index = 0; index < key.length; index++) {
    const unit = key.charCodeAt(index);
    if (unit >= 0x80) sizeBytes += unit < 0x800 ? 1 : 2;
  }
  return sizeBytes;
}

/** Encodes a key at offset `start` and returns the offset just past its last byte. */
export function writeKey(bytes: Uint8Array, start: number, key: string): number {
  let offset = start;
  for (let index = 0; index < key.length; index++) {
    const unit = key.charCodeAt(index);
    if (unit < 0x80) {
      bytes[offset++] = unit;
    } else if (unit < 0x800) {
      bytes[offset++] = 0xc0 | (unit >> 6);
      bytes[offset++] = 0x80 | (unit & 0x3f);
    } else {
      bytes[offset++] = 0xe0 | (unit >> 12);
      bytes[offset++] = 0x80 | ((unit >> 6) & 0x3f);
      bytes[offset++] = 0x80 | (unit & 0x3f);
    }
  }
  return offset;
}

/**
 * Decodes the key between `start` and `end` (exclusive). The bytes aren't validated, so corruption
 * produces a wrong key, which is then caught by the record's checksum.
 */
export function readKey(bytes: Uint8Array, start: number, end: number): string {
  let key = "";
  let units: number[] = [];
  let offset = start;
  while (offset < end) {
    let unit = bytes[offset++] ?? 0;
    if (unit >= 0xe0) {
      unit = ((unit & 0x0f) << 6) | ((bytes[offset++] ?? 0) & 0x3f);
      unit = (unit << 6) | ((bytes[offset++] ?? 0) & 0x3f);
    } else if (unit >= 0x80) {
      unit = ((unit & 0x1f) << 6) | ((bytes[offset++] ?? 0) & 0x3f);
    }
    units.push(unit);
    // Convert in batches, since spreading too many arguments would overflow the stack.
    if (units.length === maxKeyLength) {
      key += String.fromCharCode(...units);
      units = [];
    }
  }
  return key + String.fromCharCode(...units);
}

/**
 * Holds the encoded key being searched for. The store reuses a single instance to avoid allocating
 * on every search.
 */
export class SearchKey {
  readonly #bytes = new Uint8Array(3 * (maxKeyLength + 1));
  readonly #view = new DataView(this.#bytes.buffer);
  #sizeBytes = 0;

  set(key: string): void {
    // Stored keys are never longer than `maxKeyLength`, so truncating one code unit past that
    // doesn't affect any comparison.
    const relevant = key.length > maxKeyLength ? key.slice(0, maxKeyLength + 1) : key;
    this.#sizeBytes = writeKey(this.#bytes, 0, relevant);
  }

  /** Like `set`, but takes a key that is already encoded. */
  copy(encoded: Uint8Array): void {
    this.#bytes.set(encoded);
    this.#sizeBytes = encoded.length;
  }

  /**
   * Compares the search key with the stored key at `start`. The result is negative if the search
   * key sorts first, and 0 if they're equal.
   */
  compare(view: DataView, start: number, sizeBytes: number): number {
    const own = this.#view;
    const commonBytes = Math.min(this.#sizeBytes, sizeBytes);
    let offset = 0;
    while (offset + 4 <= commonBytes && own.getInt32(offset) === view.getInt32(start + offset)) {
      offset += 4;
    }
    for (; offset < commonBytes; offset++) {
      const difference = own.getUint8(offset) - view.getUint8(start + offset);
      if (difference !== 0) return difference;
    }
    return this.#sizeBytes - sizeBytes;
  }
}
