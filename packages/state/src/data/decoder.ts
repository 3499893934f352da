// Decodes plain data in the format defined in `format.ts`. The input may come from the network, so
// the decoder checks every length and limits the nesting depth.

import { QuorateError } from "@quorate/contracts";
import * as format from "./format.ts";
import { cacheName, findName } from "./name-cache.ts";
import { type Data, heapBytes, maxDataDepth, setProperty } from "./plain-data.ts";
import { readUtf8 } from "./utf8.ts";

// Copy these into local constants, which V8 can inline. Imported constants are loaded on every use.
const { SHORT_STRING_LIMIT, tag } = format;

/**
 * Scratch space for reading numbers. Copying them here is faster than creating a `DataView` for
 * each decoder.
 */
const scratch = new DataView(new ArrayBuffer(8));
/**
 * Reusable argument arrays for `String.fromCharCode`, one for each possible short string length.
 */
const unitLists = Array.from({ length: SHORT_STRING_LIMIT }, (_, length) =>
  Array.from({ length }, () => 0),
);

const TOO_DEEP = `more than ${maxDataDepth} levels of nesting`;
const TOO_SHORT = "unexpected end of data in the middle of a value";

/**
 * Reads values back in the order they were written. Throws `QUORATE_INPUT_INVALID/malformedBytes`
 * on invalid input.
 */
export class Decoder {
  readonly #bytes: Uint8Array;
  readonly #maxContainerBytes: number;
  #offset = 0;
  #containerBytes = 0;
  #isSkipping = false;

  /** @param maxContainerBytes An upper limit on `containerBytes`, for use with untrusted input. */
  constructor(bytes: Uint8Array, maxContainerBytes: number = Infinity) {
    this.#bytes = bytes;
    this.#maxContainerBytes = maxContainerBytes;
  }

  /** The number of bytes read so far. */
  get offset(): number {
    return this.#offset;
  }

  get isAtEnd(): boolean {
    return this.#offset === this.#bytes.length;
  }

  /** The approximate memory used by the objects and arrays decoded so far, excluding strings. */
  get containerBytes(): number {
    return this.#containerBytes;
  }

  byte(): number {
    return this.#bytes[this.#advance(1)] ?? 0;
  }

  /** Reads the next value. `depth` is only for the decoder's own recursive calls. */
  value(depth = 0): Data | undefined {
    const first = this.byte();
    if (first < tag.shortObject) return first;
    if (first >= tag.negativeNumber) return first - 256;
    if (first < tag.shortArray) return this.#object(first - tag.shortObject, depth);
    if (first < tag.shortString) return this.#array(first - tag.shortArray, depth);
    if (first < tag.nil) return this.#string(first - tag.shortString);
    switch (first) {
      case tag.nil:
        return null;
      case tag.undefined:
        return depth === 0
          ? undefined
          : this.fail("unexpected undefined inside an object or array");
      case tag.false:
        return false;
      case tag.true:
        return true;
      case tag.bytes:
        return this.#byteArray(this.#count());
      case tag.float64:
        return this.#float();
      case tag.int32:
        return this.#numberView(4).getInt32(0);
      case tag.int64:
        return this.#numberView(8).getBigInt64(0);
      case tag.string16:
        return this.#string(this.#numberView(2).getUint16(0));
      case tag.string32:
        return this.#string(this.#count());
      case tag.array32:
        return this.#array(this.#count(), depth);
      case tag.object32:
        return this.#object(this.#count(), depth);
      default:
        return this.fail(`unknown type tag ${first}`);
    }
  }

  /** Reads the next value, which must not be undefined. */
  data(): Data {
    const value = this.value();
    if (value === undefined) this.fail("expected a value, found undefined");
    return value;
  }

  /** Reads the next value, which must be a string. */
  string(): string {
    const value = this.value();
    if (typeof value !== "string") this.fail(`expected a string, found ${typeof value}`);
    return value;
  }

  /** A faster version of `string` for names that occur often, such as table names. */
  name(): string {
    const bytes = this.#bytes;
    const start = this.#offset + 1;
    const length = (bytes[this.#offset] ?? 0) - tag.shortString;
    const isShort = length > 0 && length < SHORT_STRING_LIMIT && start + length <= bytes.length;
    if (!isShort) return this.string();

    const cached = findName(bytes, start, length);
    if (cached !== undefined) {
      this.#offset = start + length;
      return cached;
    }
    const name = this.string();
    // Only ASCII names can be cached, and they're the only ones with one byte per character.
    if (name.length === length) cacheName(name);
    return name;
  }

  /** Reads the next value, which must be an integer of at least `minimum`. */
  wholeNumber(minimum: number): number {
    const value = this.value();
    if (typeof value === "number" && Number.isSafeInteger(value) && value >= minimum) return value;
    return this.fail(`expected an integer of at least ${minimum}`);
  }

  /** Reads a count followed by that many items. */
  list<Item>(readItem: () => Item): Item[] {
    const items: Item[] = [];
    for (let count = this.wholeNumber(0); count > 0; count -= 1) items.push(readItem());
    return items;
  }

  /**
   * Reads a block written by `Encoder.block`. The result is a view of the source buffer, not a
   * copy.
   */
  block(): Uint8Array {
    const length = this.wholeNumber(0);
    const start = this.#advance(length);
    return this.#bytes.subarray(start, start + length);
  }

  /** Reads all the remaining bytes. The result is a view of the source buffer, not a copy. */
  rest(): Uint8Array {
    const start = this.#advance(this.#bytes.length - this.#offset);
    return this.#bytes.subarray(start);
  }

  /** Validates and skips the next value, without populating objects or building short strings. */
  skip(): void {
    this.#isSkipping = true;
    this.value();
    this.#isSkipping = false;
  }

  skipBlock(): void {
    this.#advance(this.wholeNumber(0));
  }

  /** Throws if there are any unread bytes. Call this after reading the last value. */
  end(): void {
    const leftBytes = this.#bytes.length - this.#offset;
    if (leftBytes > 0) this.fail(`${leftBytes} unexpected bytes after the last value`);
  }

  /** Throws `QUORATE_INPUT_INVALID/malformedBytes` with the current offset. */
  fail(problem: string): never {
    throw new QuorateError({
      code: "QUORATE_INPUT_INVALID",
      reason: "malformedBytes",
      message: `malformed data at byte ${this.#offset} of ${this.#bytes.length}: ${problem}`,
      hint:
        "the data is corrupted or was written by another program; check whatever sends or " +
        "stores it",
    });
  }

  #object(count: number, depth: number): Data {
    if (depth >= maxDataDepth) this.fail(TOO_DEEP);
    this.#addContainerBytes(heapBytes.container + count * heapBytes.slot);
    const object: Record<string, Data> = {};
    for (let at = 0; at < count; at += 1) {
      const name = this.name();
      const value = this.value(depth + 1) as Data; // nested values can't be undefined
      if (!this.#isSkipping) setProperty(object, name, value);
    }
    return object;
  }

  #array(count: number, depth: number): Data {
    if (depth >= maxDataDepth) this.fail(TOO_DEEP);
    // Every item takes at least one byte, so we can reject a bogus count before allocating memory
    // for it.
    if (count > this.#bytes.length - this.#offset) this.fail(TOO_SHORT);
    this.#addContainerBytes(heapBytes.container + count * heapBytes.slot);
    // V8 reserves 17 slots on the first `push`, which would make nested single-element arrays use
    // several times as much memory.
    if (count === 1) return [this.value(depth + 1) as Data]; // nested values can't be undefined
    const array: Data[] = [];
    for (let at = 0; at < count; at += 1) array.push(this.value(depth + 1) as Data);
    return array;
  }

  #byteArray(length: number): Uint8Array {
    const start = this.#advance(length);
    this.#addContainerBytes(heapBytes.bytes);
    // Don't use `slice`, because it doesn't make a copy if the source is a `Buffer`.
    return new Uint8Array(this.#bytes.subarray(start, start + length));
  }

  #string(length: number): string {
    const start = this.#advance(length);
    // For short ASCII strings, this loop is faster than calling the native decoder.
    const units = length < SHORT_STRING_LIMIT ? unitLists[length] : undefined;
    if (units !== undefined) {
      let allBits = 0;
      for (let at = 0; at < length; at += 1) {
        const unit = this.#bytes[start + at] ?? 0;
        units[at] = unit;
        allBits |= unit;
      }
      const isAscii = allBits <= 0x7f;
      if (isAscii) return this.#isSkipping ? "" : String.fromCharCode(...units);
    }
    try {
      return readUtf8(this.#bytes, start, start + length);
    } catch {
      return this.fail("string is not valid UTF-8");
    }
  }

  #float(): number {
    const value = this.#numberView(8).getFloat64(0);
    if (Number.isNaN(value)) this.fail("NaN is not plain data");
    return value + 0; // normalizes -0 to 0
  }

  #count(): number {
    return this.#numberView(4).getUint32(0);
  }

  /**
   * Copies a number's bytes into the scratch buffer. The returned view is only valid until any
   * decoder reads another number.
   */
  #numberView(length: number): DataView {
    const start = this.#advance(length);
    for (let at = 0; at < length; at += 1) scratch.setUint8(at, this.#bytes[start + at] ?? 0);
    return scratch;
  }

  /** Consumes `length` bytes and returns their starting offset. */
  #advance(length: number): number {
    const start = this.#offset;
    if (length > this.#bytes.length - start) this.fail(TOO_SHORT);
    this.#offset = start + length;
    return start;
  }

  #addContainerBytes(sizeBytes: number): void {
    this.#containerBytes += sizeBytes;
    if (this.#containerBytes > this.#maxContainerBytes) {
      this.fail(
        `the decoded objects and arrays would use more than ${this.#maxContainerBytes} bytes ` +
          "of memory",
      );
    }
  }
}

/** Decodes the output of `encodeValue`. Every call returns a fresh copy of the value. */
export function decodeValue(bytes: Uint8Array): Data {
  return new Decoder(bytes).data();
}
