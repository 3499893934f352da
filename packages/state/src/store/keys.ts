// The bytes of a key. Each UTF-16 code unit is encoded on its own in the scheme of UTF-8, which is
// known as CESU-8. These bytes sort like strings under JavaScript's `<`. Real UTF-8 does not,
// because it sorts emoji after U+FFFF.

import { maxKeyLength } from "../definition/table.ts";

export function keyBytesOf(key: string): number {
  let sizeBytes = key.length;
  for (let index = 0; index < key.length; index++) {
    const unit = key.charCodeAt(index);
    if (unit >= 0x80) sizeBytes += unit < 0x800 ? 1 : 2;
  }
  return sizeBytes;
}

/** Writes a key at `start`, and returns the offset after it. */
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
 * Reads a key. `end` is exclusive. Corrupted bytes yield a wrong key, which the checksum detects.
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
    // Too many arguments would overflow the stack.
    if (units.length === maxKeyLength) {
      key += String.fromCharCode(...units);
      units = [];
    }
  }
  return key + String.fromCharCode(...units);
}

/**
 * The encoded key that a search looks for. The store reuses one instance, so that a search
 * allocates nothing.
 */
export class SearchKey {
  readonly #bytes = new Uint8Array(3 * (maxKeyLength + 1));
  readonly #view = new DataView(this.#bytes.buffer);
  #sizeBytes = 0;

  set(key: string): void {
    // Code units beyond this length cannot change the order relative to a stored key.
    const relevant = key.length > maxKeyLength ? key.slice(0, maxKeyLength + 1) : key;
    this.#sizeBytes = writeKey(this.#bytes, 0, relevant);
  }

  /** Like `set`, for a key that is already encoded. */
  copy(encoded: Uint8Array): void {
    this.#bytes.set(encoded);
    this.#sizeBytes = encoded.length;
  }

  /** Returns a negative number if this key is before the key at `start`, and 0 if it is equal. */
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
