// The bytes of a key: each UTF-16 code unit on its own in the scheme of UTF-8 (known as CESU-8).
// These bytes sort like JavaScript's `<`. Real UTF-8 does not: it puts emoji behind U+FFFF.

export const MAX_KEY_LENGTH = 4096;

export function keyBytesOf(key: string): number {
  let sizeBytes = key.length;
  for (let index = 0; index < key.length; index++) {
    const unit = key.charCodeAt(index);
    if (unit >= 0x80) sizeBytes += unit < 0x800 ? 1 : 2;
  }
  return sizeBytes;
}

/** Returns the offset behind the written key. */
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

/** `end` is exclusive. Damaged bytes give some other key, which the checksum reveals. */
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
    if (units.length === MAX_KEY_LENGTH) {
      key += String.fromCharCode(...units);
      units = [];
    }
  }
  return key + String.fromCharCode(...units);
}

/** The encoded key that a search looks for. One instance is reused, to allocate nothing. */
export class SearchKey {
  readonly #bytes = new Uint8Array(3 * (MAX_KEY_LENGTH + 1));
  readonly #view = new DataView(this.#bytes.buffer);
  #sizeBytes = 0;

  set(key: string): void {
    // Code units beyond this length cannot change the order relative to a stored key.
    const relevant = key.length > MAX_KEY_LENGTH ? key.slice(0, MAX_KEY_LENGTH + 1) : key;
    this.#sizeBytes = writeKey(this.#bytes, 0, relevant);
  }

  /** Takes a key that is encoded already. */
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
