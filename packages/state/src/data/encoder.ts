// Encodes plain data in the format defined in `format.ts`. This is a hot path, since every write
// that a command makes goes through it.

import { BytePool } from "@quorate/contracts/adapter-kit";
import * as format from "./format.ts";
import type { Data } from "./plain-data.ts";
import { writeUtf8 } from "./utf8.ts";

// Copy these into local constants, which V8 can inline. Imported constants are loaded on every use.
const { SHORT_COUNT_LIMIT, SHORT_STRING_LIMIT, tag } = format;

const INITIAL_BYTES = 1024;
/** `clear` frees the buffer if it has grown beyond this size. */
const MAX_KEPT_BYTES = 4 * 1024 * 1024;
/**
 * V8 stores typed arrays up to this size directly on the heap, without allocating a separate
 * buffer.
 */
const MAX_ON_HEAP_BYTES = 64;

const pool = new BytePool();

/**
 * Appends values to a growable buffer. Values aren't validated, so pass them through `copyData`
 * first.
 */
export class Encoder {
  #bytes: Uint8Array<ArrayBuffer> = new Uint8Array(INITIAL_BYTES);
  #view: DataView = new DataView(this.#bytes.buffer);
  #length = 0;

  /** The number of bytes written since the encoder was last cleared. */
  get length(): number {
    return this.#length;
  }

  byte(value: number): void {
    this.#reserve(1);
    this.#bytes[this.#length] = value;
    this.#length += 1;
  }

  value(value: Data | undefined): void {
    if (typeof value === "number") {
      this.#number(value);
    } else if (typeof value === "string") {
      this.#string(value);
    } else if (typeof value === "object") {
      this.#object(value);
    } else if (typeof value === "boolean") {
      this.byte(value ? tag.true : tag.false);
    } else if (value === undefined) {
      this.byte(tag.undefined);
    } else {
      const start = this.#tagged(tag.int64, 8);
      this.#view.setBigInt64(start, value);
    }
  }

  values(...values: readonly (Data | undefined)[]): void {
    for (const value of values) this.value(value);
  }

  /** Appends raw bytes without a length prefix. */
  raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Appends bytes with a length prefix, to be read by `Decoder.block`. */
  block(bytes: Uint8Array): void {
    this.#number(bytes.length);
    this.raw(bytes);
  }

  /** Discards everything written so far. */
  clear(): void {
    this.#length = 0;
    if (this.#bytes.length > MAX_KEPT_BYTES) {
      this.#replaceBuffer(new Uint8Array(INITIAL_BYTES));
    }
  }

  /** Discards all but the first `length` bytes. */
  truncate(length: number): void {
    this.#length = length;
  }

  /**
   * Returns the written bytes without copying them. The view is only valid until the encoder is
   * next modified.
   */
  view(): Uint8Array {
    return new Uint8Array(this.#view.buffer, 0, this.#length);
  }

  /** Returns a copy of the written bytes and clears the encoder. */
  take(): Uint8Array {
    const taken = this.#bytes.slice(0, this.#length);
    this.clear();
    return taken;
  }

  /**
   * Like `take`, but for short-lived data. The result may share a pooled buffer with other results,
   * because allocating a new buffer takes longer than encoding a call.
   */
  takePooled(): Uint8Array {
    if (this.#length <= MAX_ON_HEAP_BYTES) return this.#takeShort();
    const taken = pool.copy(this.view());
    this.clear();
    return taken;
  }

  /** For small arrays, copying in a loop is several times faster than `slice`. */
  #takeShort(): Uint8Array {
    const bytes = this.#bytes;
    const taken = new Uint8Array(this.#length);
    for (let at = 0; at < taken.length; at += 1) taken[at] = bytes[at] ?? 0;
    this.clear();
    return taken;
  }

  #number(value: number): void {
    const isInt32 = (value | 0) === value;
    if (!isInt32) {
      const start = this.#tagged(tag.float64, 8);
      this.#view.setFloat64(start, value);
    } else if (value >= -32 && value < 128) {
      this.byte(value & 0xff);
    } else {
      const start = this.#tagged(tag.int32, 4);
      this.#view.setInt32(start, value);
    }
  }

  #string(value: string): void {
    if (value.length < SHORT_STRING_LIMIT && this.#tryShortString(value)) return;
    // A UTF-16 code unit takes at most three bytes in UTF-8. Reserving that much space lets us
    // encode the string in place and fill in its byte length afterwards.
    const maxBytes = 3 * value.length;
    const isLong = maxBytes > 0xffff;
    this.#reserve(5 + maxBytes);
    this.#bytes[this.#length] = isLong ? tag.string32 : tag.string16;
    const start = this.#length + (isLong ? 5 : 3);
    const written = writeUtf8(this.#bytes, value, start);
    if (isLong) {
      this.#view.setUint32(this.#length + 1, written);
    } else {
      this.#view.setUint16(this.#length + 1, written);
    }
    this.#length = start + written;
  }

  /**
   * Copies a short string byte by byte, which is faster than calling the native encoder. Returns
   * false without appending anything if the string isn't ASCII.
   */
  #tryShortString(value: string): boolean {
    this.#reserve(1 + SHORT_STRING_LIMIT);
    const bytes = this.#bytes;
    const start = this.#length + 1;
    for (let at = 0; at < value.length; at += 1) {
      const unit = value.charCodeAt(at);
      if (unit > 0x7f) return false;
      bytes[start + at] = unit;
    }
    bytes[this.#length] = tag.shortString + value.length;
    this.#length = start + value.length;
    return true;
  }

  #object(value: Exclude<Data, string | number | boolean | bigint>): void {
    if (value === null) {
      this.byte(tag.nil);
    } else if (value instanceof Uint8Array) {
      this.#taggedCount(tag.bytes, value.length);
      this.raw(value);
    } else if (isArray(value)) {
      this.#items(value);
    } else {
      this.#properties(value);
    }
  }

  #items(array: readonly Data[]): void {
    if (array.length < SHORT_COUNT_LIMIT) {
      this.byte(tag.shortArray + array.length);
    } else {
      this.#taggedCount(tag.array32, array.length);
    }
    for (const item of array) this.value(item);
  }

  #properties(object: { readonly [name: string]: Data }): void {
    const count = Object.keys(object).length;
    if (count < SHORT_COUNT_LIMIT) {
      this.byte(tag.shortObject + count);
    } else {
      this.#taggedCount(tag.object32, count);
    }
    // Use `for...in`, because V8 can then read each property without looking it up by name.
    for (const name in object) {
      if (!Object.prototype.hasOwnProperty.call(object, name)) continue;
      this.#string(name);
      this.value(object[name]);
    }
  }

  #taggedCount(typeTag: number, count: number): void {
    const start = this.#tagged(typeTag, 4);
    this.#view.setUint32(start, count);
  }

  /**
   * Appends a tag, reserves space for the body and returns the body's offset. This may replace
   * `#view`.
   */
  #tagged(typeTag: number, bodyBytes: number): number {
    this.#reserve(1 + bodyBytes);
    this.#bytes[this.#length] = typeTag;
    const start = this.#length + 1;
    this.#length = start + bodyBytes;
    return start;
  }

  #reserve(sizeBytes: number): void {
    const neededBytes = this.#length + sizeBytes;
    if (neededBytes <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(neededBytes, this.#bytes.length * 2));
    grown.set(this.#bytes);
    this.#replaceBuffer(grown);
  }

  #replaceBuffer(bytes: Uint8Array<ArrayBuffer>): void {
    // Keep the two assignments together. A stack overflow or a command's time limit can interrupt
    // any function call or loop, and if that happened between them, later numbers would be written
    // to the old buffer.
    const view = new DataView(bytes.buffer);
    this.#bytes = bytes;
    this.#view = view;
  }
}

const sharedWriter = new Encoder();

/**
 * Returns the bytes produced by `write`, which may share a buffer with other results. `write` must
 * not call `bytesOf` or `encodeValue`, because they all use the same encoder.
 */
export function bytesOf(write: (writer: Encoder) => void): Uint8Array {
  // Clear any leftovers, in case the previous use was interrupted by an error or a time limit.
  sharedWriter.clear();
  write(sharedWriter);
  return sharedWriter.takePooled();
}

/** Encodes a value. The returned bytes may share a buffer with other results. */
export function encodeValue(value: Data): Uint8Array {
  sharedWriter.clear();
  sharedWriter.value(value);
  return sharedWriter.takePooled();
}

/** Like `Array.isArray`, but also narrows the type of a readonly array. */
function isArray(value: object): value is readonly Data[] {
  return Array.isArray(value);
}
