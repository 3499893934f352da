// Reads MessagePack values one after the other. Supports what this format uses: arrays, text, bytes, booleans, nil, and numbers
// as unsigned integers up to 32 bits or as float64. Its work is bounded by the size of the input.

import { decodeFailed } from "@quorate/contracts/adapter-kit";
import { decodeName } from "./recent-names.ts";

/** All text is names of up to 256 characters. */
const maxTextBytes = 1024;

/** A position in MessagePack bytes. Every method throws `QUORATE_DECODE_FAILED` for what this format does not use. */
export class Reader {
  readonly #bytes: Uint8Array;
  #offset: number;

  constructor(bytes: Uint8Array, offset: number) {
    this.#bytes = bytes;
    this.#offset = offset;
  }

  /** Enters an array and returns its length. Returns undefined, and stays, if the next value is not an array. */
  array(): number | undefined {
    const offset = this.#offset;
    const head = this.#bytes[offset];
    if (head === undefined || head < 0x90 || (head > 0x9f && head !== 0xdc && head !== 0xdd))
      return undefined;
    this.#offset += 1;
    const length = head <= 0x9f ? head & 0x0f : this.#unsigned(head === 0xdc ? 2 : 4);
    // Each element has at least one byte.
    if (length <= this.#bytes.length - this.#offset) return length;
    throw decodeFailed(`an array declares ${length} elements, more than there are bytes`, {
      offset,
    });
  }

  /** Skips nil and returns true, or stays and returns false. */
  nil(): boolean {
    if (this.#bytes[this.#offset] !== 0xc0) return false;
    this.#offset += 1;
    return true;
  }

  /** Returns the word whose position is the next value, or undefined if there is none. */
  word<Word extends string>(words: readonly Word[]): Word | undefined {
    const position = this.value();
    return typeof position === "number" ? words[position] : undefined;
  }

  /** Returns the next value: undefined for nil, and an empty array for every array. Bytes are views into the input. */
  value(): unknown {
    const offset = this.#offset;
    const head = this.#bytes[offset];
    if (head === undefined) throw decodeFailed("a value is missing at the end", { offset });
    this.#offset += 1;
    if (head <= 0x7f) return head;
    if (head >= 0xe0) return head - 0x100;
    if (head >= 0xa0 && head <= 0xbf) return this.#text(head & 0x1f);
    switch (head) {
      case 0xc0:
        return undefined;
      case 0xc2:
        return false;
      case 0xc3:
        return true;
      case 0xc4:
      case 0xc5:
      case 0xc6:
        return this.#data(this.#unsigned(1 << (head - 0xc4)));
      case 0xcb: {
        const start = this.#take(8);
        return new DataView(this.#bytes.buffer, this.#bytes.byteOffset + start, 8).getFloat64(0);
      }
      case 0xcc:
      case 0xcd:
      case 0xce:
        return this.#unsigned(1 << (head - 0xcc));
      case 0xd9:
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
    // Not `subarray`, which returns a Buffer for a Buffer.
    return new Uint8Array(this.#bytes.buffer, this.#bytes.byteOffset + start, length);
  }

  #text(length: number): string {
    const start = this.#take(length);
    if (length > maxTextBytes) {
      throw decodeFailed(`text of ${length} bytes, more than ${maxTextBytes}`, { offset: start });
    }
    return decodeName(this.#bytes, start, start + length);
  }

  /** A big-endian number. Multiplied, not shifted, so that 2^31 and above stay positive. */
  #unsigned(sizeBytes: number): number {
    const start = this.#take(sizeBytes);
    let value = 0;
    for (let offset = start; offset < start + sizeBytes; offset += 1)
      value = value * 256 + (this.#bytes[offset] ?? 0);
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
