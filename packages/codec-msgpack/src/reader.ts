// Reads MessagePack values one after the other. Its work is bounded by the size of the input.
//
// It supports only the types of this format: arrays, strings, bytes, booleans, nil, unsigned
// integers of up to 32 bits, and float64. https://github.com/msgpack/msgpack/blob/master/spec.md
// defines the first byte of each type.

import { decodeFailed } from "@quorate/contracts/adapter-kit";
import { decodeName } from "./recent-names.ts";

/** Every string of this format is a name of at most 256 characters. */
const maxTextBytes = 1024;

/**
 * A cursor in MessagePack bytes. Its methods throw `QUORATE_DECODE_FAILED` for malformed bytes and
 * unsupported types.
 */
export class Reader {
  readonly #bytes: Uint8Array;
  #offset: number;

  constructor(bytes: Uint8Array, offset: number) {
    this.#bytes = bytes;
    this.#offset = offset;
  }

  /**
   * Enters an array and returns its length. If the next value is not an array, returns undefined
   * and does not advance.
   */
  array(): number | undefined {
    const offset = this.#offset;
    const head = this.#bytes[offset];
    if (head === undefined) return undefined;
    const isArray = (head >= 0x90 && head <= 0x9f) || head === 0xdc || head === 0xdd;
    if (!isArray) return undefined;
    this.#offset += 1;
    const length = head <= 0x9f ? head & 0x0f : this.#unsigned(head === 0xdc ? 2 : 4);
    // Each element has at least one byte.
    if (length <= this.#bytes.length - this.#offset) return length;
    throw decodeFailed(`an array declares ${length} elements, more than there are bytes`, {
      offset,
    });
  }

  /** Skips the next value and returns true if it is nil. Otherwise returns false. */
  nil(): boolean {
    if (this.#bytes[this.#offset] !== 0xc0) return false;
    this.#offset += 1;
    return true;
  }

  /**
   * Reads a position, and returns the word at that position. Returns undefined for any other value.
   */
  word<Word extends string>(words: readonly Word[]): Word | undefined {
    const position = this.value();
    return typeof position === "number" ? words[position] : undefined;
  }

  /**
   * Returns the next value. Nil becomes undefined, and bytes are views into the input. An array is
   * skipped, and returned as an empty array.
   */
  value(): unknown {
    const offset = this.#offset;
    const head = this.#bytes[offset];
    if (head === undefined) throw decodeFailed("a value is missing at the end", { offset });
    this.#offset += 1;
    if (head <= 0x7f) return head; // positive fixint
    if (head >= 0xe0) return head - 0x100; // negative fixint
    if (head >= 0xa0 && head <= 0xbf) return this.#text(head & 0x1f); // fixstr
    switch (head) {
      case 0xc0:
        return undefined;
      case 0xc2:
        return false;
      case 0xc3:
        return true;
      case 0xc4: // bin 8, 16 and 32
      case 0xc5:
      case 0xc6:
        return this.#data(this.#unsigned(1 << (head - 0xc4)));
      // float 64
      case 0xcb: {
        const start = this.#take(8);
        return new DataView(this.#bytes.buffer, this.#bytes.byteOffset + start, 8).getFloat64(0);
      }
      case 0xcc: // uint 8, 16 and 32
      case 0xcd:
      case 0xce:
        return this.#unsigned(1 << (head - 0xcc));
      case 0xd9: // str 8, 16 and 32
      case 0xda:
      case 0xdb:
        return this.#text(this.#unsigned(1 << (head - 0xd9)));
      default:
        this.#offset = offset;
        if (this.array() === undefined) {
          throw decodeFailed(`the byte 0x${head.toString(16)}, which this format does not use`, {
            offset,
          });
        }
        this.#offset = offset;
        this.skip(1);
        return [];
    }
  }

  /** Skips this many values, whatever is nested in them. */
  skip(count: number): void {
    for (let remaining = count; remaining > 0; remaining -= 1) {
      const length = this.array();
      if (length === undefined) this.value();
      else remaining += length;
    }
  }

  /** Throws unless everything has been read. */
  end(): void {
    const extra = this.#bytes.length - this.#offset;
    if (extra > 0) throw decodeFailed(`${extra} bytes after its end`, { offset: this.#offset });
  }

  #data(length: number): Uint8Array {
    const start = this.#take(length);
    // `subarray` would return a Buffer if the input is a Buffer.
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + start, length);
  }

  #text(length: number): string {
    const start = this.#take(length);
    if (length > maxTextBytes) {
      throw decodeFailed(`text of ${length} bytes, more than ${maxTextBytes}`, { offset: start });
    }
    return decodeName(this.#bytes, start, start + length);
  }

  /**
   * Reads a big-endian number. It multiplies, because a shift would make 2^31 and above negative.
   */
  #unsigned(sizeBytes: number): number {
    const start = this.#take(sizeBytes);
    let value = 0;
    for (let offset = start; offset < start + sizeBytes; offset += 1) {
      value = value * 256 + (this.#bytes[offset] ?? 0);
    }
    return value;
  }

  /** Advances by this many bytes and returns where they begin. */
  #take(length: number): number {
    const offset = this.#offset;
    if (length > this.#bytes.length - offset) {
      throw decodeFailed(`a value declares ${length} bytes, but is truncated`, { offset });
    }
    this.#offset += length;
    return offset;
  }
}
