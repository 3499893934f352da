// Writes MessagePack values one after the other.

import { BytePool } from "@quorate/contracts/internal";

/**
 * The first bytes of one MessagePack type. A value below `shortEnd` is added to `short`. A larger
 * value follows a byte of `sized`, in one, two or four bytes.
 */
type Heads = {
  readonly short: number;
  readonly shortEnd: number;
  readonly sized: readonly [number, number, number];
};

const integerHeads: Heads = { short: 0, shortEnd: 0x80, sized: [0xcc, 0xcd, 0xce] };
const binaryHeads: Heads = { short: 0, shortEnd: 0, sized: [0xc4, 0xc5, 0xc6] };
const textHeads: Heads = { short: 0xa0, shortEnd: 0x20, sized: [0xd9, 0xda, 0xdb] };
const utf8 = new TextEncoder();
/**
 * Byte arrays of this size bypass the buffer, so they are copied only once. For smaller arrays, the
 * bookkeeping costs more than a second copy.
 */
const largeBytes = 4096;
const initialBytes = 1024;
/** A larger buffer is released after use. */
const maxKeptBytes = 4 * 1024 * 1024;

/** Collects values in a growing buffer, which is reused after `clear`. */
export class Writer {
  #buffer = new Uint8Array(initialBytes);
  #length = 0;
  /** A buffer for each short message would cost more than encoding it. */
  readonly #pool = new BytePool();
  /** Large values, each with the offset in the buffer at which it belongs. */
  #large: { readonly offset: number; readonly bytes: Uint8Array }[] = [];

  byte(value: number): void {
    this.#reserve(1);
    this.#buffer[this.#length++] = value;
  }

  /** Begins an array of up to 2^32 - 1 elements, which follow. */
  array(length: number): void {
    this.#reserve(5);
    if (length < 0x10) this.#buffer[this.#length++] = 0x90 | length;
    else {
      const isShort = length < 0x1_0000;
      this.#buffer[this.#length++] = isShort ? 0xdc : 0xdd;
      this.#unsigned(length, isShort ? 2 : 4);
    }
  }

  /**
   * Writes a whole number that is not negative. Above 32 bits it uses float64, as other JavaScript
   * implementations do.
   */
  count(value: number): void {
    this.#reserve(9);
    if (value < 2 ** 32) this.#head(value, integerHeads);
    else {
      this.#buffer[this.#length] = 0xcb;
      new DataView(this.#buffer.buffer).setFloat64(this.#length + 1, value);
      this.#length += 9;
    }
  }

  flag(value: boolean): void {
    this.byte(value ? 0xc3 : 0xc2);
  }

  nil(): void {
    this.byte(0xc0);
  }

  bytes(value: Uint8Array): void {
    this.#reserve(5);
    this.#head(value.length, binaryHeads);
    this.append(value);
  }

  text(value: string): void {
    const start = this.#length;
    this.#reserve(5 + value.length);
    this.#head(value.length, textHeads);
    for (let position = 0; position < value.length; position += 1) {
      const unit = value.charCodeAt(position);
      if (unit >= 0x80) {
        // The string is not ASCII, so its length in bytes differs. Start again with UTF-8.
        this.#length = start;
        const bytes = utf8.encode(value);
        this.#reserve(5 + bytes.length);
        this.#head(bytes.length, textHeads);
        this.append(bytes);
        return;
      }
      this.#buffer[this.#length++] = unit;
    }
  }

  /** Appends bytes as they are. They must not change before `take`. */
  append(bytes: Uint8Array): void {
    if (bytes.length >= largeBytes) this.#large.push({ offset: this.#length, bytes });
    else {
      this.#reserve(bytes.length);
      this.#buffer.set(bytes, this.#length);
      this.#length += bytes.length;
    }
  }

  /** Returns a copy of everything that was written, and clears the writer. */
  take(): Uint8Array {
    const taken = this.#large.length === 0 ? this.#copied() : this.#joined();
    this.clear();
    return taken;
  }

  /** Discards everything that was written. */
  clear(): void {
    this.#length = 0;
    if (this.#large.length > 0) this.#large = [];
    if (this.#buffer.length > maxKeptBytes) this.#buffer = new Uint8Array(initialBytes);
  }

  #copied(): Uint8Array {
    return this.#pool.copy(this.#buffer.subarray(0, this.#length));
  }

  #joined(): Uint8Array {
    const joined = new Uint8Array(
      this.#large.reduce((sum, { bytes }) => sum + bytes.length, this.#length),
    );
    let from = 0;
    let insertedBytes = 0;
    for (const { offset, bytes } of this.#large) {
      joined.set(this.#buffer.subarray(from, offset), from + insertedBytes);
      joined.set(bytes, offset + insertedBytes);
      from = offset;
      insertedBytes += bytes.length;
    }
    joined.set(this.#buffer.subarray(from, this.#length), from + insertedBytes);
    return joined;
  }

  #head(value: number, { short, shortEnd, sized }: Heads): void {
    if (value < shortEnd) {
      this.#buffer[this.#length++] = short + value;
    } else if (value < 0x100) {
      this.#buffer[this.#length++] = sized[0];
      this.#unsigned(value, 1);
    } else if (value < 0x1_0000) {
      this.#buffer[this.#length++] = sized[1];
      this.#unsigned(value, 2);
    } else {
      this.#buffer[this.#length++] = sized[2];
      this.#unsigned(value, 4);
    }
  }

  #unsigned(value: number, sizeBytes: number): void {
    for (let shift = 8 * (sizeBytes - 1); shift >= 0; shift -= 8) {
      this.#buffer[this.#length++] = value >>> shift;
    }
  }

  #reserve(sizeBytes: number): void {
    if (this.#length + sizeBytes <= this.#buffer.length) return;
    const larger = new Uint8Array(2 * (this.#length + sizeBytes));
    larger.set(this.#buffer.subarray(0, this.#length));
    this.#buffer = larger;
  }
}
