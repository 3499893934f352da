// The bytes of plain data: a subset of MessagePack with one form for each value, so that equal data gives equal bytes. Of our
// own because the log depends on it: the bound on depth, the treatment of text and the order of members are part of it.

import { QuorateError } from "@quorate/contracts";
import { BytePool, checkArgument, shape } from "@quorate/contracts/internal";
import { type Data, heapBytes, maxDataDepth, setMember } from "./plain-data.ts";
import { readUtf8, writeUtf8 } from "./utf8.ts";

/** The bytes of one number: a view of each entry would cost more than the few numbers that it holds. */
const scratch = new DataView(new ArrayBuffer(8));
/** Short ASCII text is converted byte by byte, which costs less than a call of the platform. */
const SHORT_TEXT = 32;
const INITIAL_BYTES = 1024;
/** A writer gives up a larger buffer when it starts again. */
const MAX_KEPT_BYTES = 4 * 1024 * 1024;
const pool = new BytePool();
/** A list for each length of short text. */
const unitLists = Array.from({ length: SHORT_TEXT }, (_, length) =>
  Array.from({ length }, () => 0),
);
const RECENT_NAMES = 256;
const recentNames: string[] = Array.from({ length: RECENT_NAMES }, () => "");
/** The bytes of those names, `SHORT_TEXT` for each: comparing bytes is faster than `charCodeAt`. */
const recentBytes = new Uint8Array(RECENT_NAMES * SHORT_TEXT);

const tag = {
  nil: 0xc0,
  undefined: 0xc1, // not used by MessagePack
  false: 0xc2,
  true: 0xc3,
  bytes: 0xc6,
  float64: 0xcb,
  int32: 0xd2,
  int64: 0xd3,
  text16: 0xda,
  text32: 0xdb,
  array32: 0xdd,
  object32: 0xdf,
} as const;
const SHORT_OBJECT = 0x80;
const SHORT_ARRAY = 0x90;
const SHORT_TEXT_TAG = 0xa0;
const TOO_DEEP = `more than ${maxDataDepth} levels of nesting`;

/** Appends values to a buffer that grows. Values must be plain data: see `transientData`. */
export class DataWriter {
  #bytes: Uint8Array<ArrayBuffer> = new Uint8Array(INITIAL_BYTES);
  #view: DataView = new DataView(this.#bytes.buffer);
  #viewed: Uint8Array = this.#bytes;
  #length = 0;

  /** The number of bytes written since the last `take`. */
  get length(): number {
    return this.#length;
  }

  byte(value: number): void {
    this.#reserve(1);
    this.#bytes[this.#length++] = value;
  }

  value(value: Data | undefined): void {
    if (typeof value === "number") return this.#number(value);
    if (typeof value === "string") return this.#text(value);
    if (typeof value === "object") return this.#object(value);
    if (typeof value === "boolean") return this.byte(value ? tag.true : tag.false);
    if (value === undefined) return this.byte(tag.undefined);
    this.#head(tag.int64, 8);
    this.#view.setBigInt64(this.#length - 8, value);
  }

  values(...values: readonly (Data | undefined)[]): void {
    for (const value of values) this.value(value);
  }

  /** Appends bytes as they are, without their length. */
  raw(bytes: Uint8Array): void {
    this.#reserve(bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
  }

  /** Appends bytes with their length, for `DataReader.block`. */
  block(bytes: Uint8Array): void {
    this.#number(bytes.length);
    this.raw(bytes);
  }

  /** Discards what was written. */
  clear(): void {
    this.#length = 0;
    if (this.#bytes.length > MAX_KEPT_BYTES) {
      this.#bytes = new Uint8Array(INITIAL_BYTES);
    }
    // A time limit can end a writer between the assignments of the bytes and of their view.
    if (this.#viewed !== this.#bytes) {
      this.#updateView();
    }
  }

  /** Discards what was written after the first `length` bytes. */
  truncate(length: number): void {
    this.#length = length;
  }

  /** Returns what was written, without a copy. It is valid until the next change of this writer. */
  view(): Uint8Array {
    return new Uint8Array(this.#view.buffer, 0, this.#length);
  }

  /** Returns a copy of what was written, and starts again. */
  take(): Uint8Array {
    const taken = this.#bytes.slice(0, this.#length);
    this.clear();
    return taken;
  }

  /** Like `take`, for bytes that are discarded soon. They share a buffer with others: a new one costs more than encoding a call. */
  takePooled(): Uint8Array {
    // V8 keeps up to 64 bytes on its heap, without a buffer.
    if (this.#length <= 64) return this.#takeShort();
    const taken = pool.allocate(this.#length);
    taken.set(this.view());
    this.clear();
    return taken;
  }

  /** For a few bytes, this loop is several times as fast as `slice`. */
  #takeShort(): Uint8Array {
    const bytes = this.#bytes;
    const taken = new Uint8Array(this.#length);
    for (let at = 0; at < taken.length; at += 1) taken[at] = bytes[at] ?? 0;
    this.clear();
    return taken;
  }

  #number(value: number): void {
    if ((value | 0) !== value) {
      this.#head(tag.float64, 8);
      this.#view.setFloat64(this.#length - 8, value);
    } else if (value >= -32 && value < 128) this.byte(value & 0xff);
    else {
      this.#head(tag.int32, 4);
      this.#view.setInt32(this.#length - 4, value);
    }
  }

  #text(value: string): void {
    if (value.length < SHORT_TEXT && this.#shortText(value)) return;
    // A UTF-16 code unit takes at most three bytes, so the text is encoded in place.
    const mostBytes = 3 * value.length;
    const isLong = mostBytes > 0xffff;
    this.#reserve(5 + mostBytes);
    this.#bytes[this.#length] = isLong ? tag.text32 : tag.text16;
    const start = this.#length + (isLong ? 5 : 3);
    const written = writeUtf8(this.#bytes, value, start);
    if (isLong) this.#view.setUint32(this.#length + 1, written);
    else this.#view.setUint16(this.#length + 1, written);
    this.#length = start + written;
  }

  /** Returns false, with nothing written, if the text is not ASCII. */
  #shortText(value: string): boolean {
    this.#reserve(1 + SHORT_TEXT);
    const bytes = this.#bytes;
    const start = this.#length + 1;
    for (let at = 0; at < value.length; at += 1) {
      const unit = value.charCodeAt(at);
      if (unit > 0x7f) return false;
      bytes[start + at] = unit;
    }
    this.#bytes[this.#length] = SHORT_TEXT_TAG + value.length;
    this.#length = start + value.length;
    return true;
  }

  #object(value: Exclude<Data, string | number | boolean | bigint>): void {
    if (value === null) return this.byte(tag.nil);
    if (value instanceof Uint8Array) {
      this.#count(tag.bytes, value.length);
      this.raw(value);
    } else if (isArray(value)) {
      if (value.length < 16) this.byte(SHORT_ARRAY + value.length);
      else this.#count(tag.array32, value.length);
      for (const item of value) this.value(item);
    } else {
      const count = Object.keys(value).length;
      if (count < 16) this.byte(SHORT_OBJECT + count);
      else this.#count(tag.object32, count);
      // Inside of `for in`, V8 reads a member without looking up its name.
      for (const name in value) {
        if (!Object.prototype.hasOwnProperty.call(value, name)) continue;
        this.#text(name);
        this.value(value[name]);
      }
    }
  }

  #count(head: number, count: number): void {
    this.#head(head, 4);
    this.#view.setUint32(this.#length - 4, count);
  }

  #head(head: number, bodyBytes: number): void {
    this.#reserve(1 + bodyBytes);
    this.#bytes[this.#length] = head;
    this.#length += 1 + bodyBytes;
  }

  #reserve(bytes: number): void {
    const needed = this.#length + bytes;
    if (needed <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(needed, this.#bytes.length * 2));
    grown.set(this.#bytes);
    this.#bytes = grown;
    this.#updateView();
  }

  #updateView(): void {
    this.#view = new DataView(this.#bytes.buffer);
    this.#viewed = this.#bytes;
  }
}

/** Reads values in the order in which they were written. Throws `QUORATE_BYTES_MALFORMED`. */
export class DataReader {
  readonly #bytes: Uint8Array;
  #offset = 0;
  #isSkipping = false;
  #containerBytes = 0;
  readonly #maxContainerBytes: number;

  /** @param maxContainerBytes Limits `containerBytes`, for bytes from an untrusted source. */
  constructor(bytes: Uint8Array, maxContainerBytes: number = Infinity) {
    // The general check takes longer than reading a short value.
    if (!(bytes instanceof Uint8Array)) checkArgument(shape.bytes, "bytes", bytes);
    this.#bytes = bytes;
    this.#maxContainerBytes = maxContainerBytes;
  }

  /** The number of bytes that were read. */
  get offset(): number {
    return this.#offset;
  }

  /** The approximate heap of the objects and arrays that were read, without their text. */
  get containerBytes(): number {
    return this.#containerBytes;
  }

  /** The next value, which must not be undefined. */
  data(): Data {
    const value = this.value();
    return value === undefined ? this.fail("a value expected, found undefined") : value;
  }

  byte(): number {
    return this.#bytes[this.#take(1)] ?? 0;
  }

  /** The next value, which must be text. */
  text(): string {
    const value = this.value();
    return typeof value === "string" ? value : this.fail(`text expected, found ${typeof value}`);
  }

  /** Like `text`, for the few names that occur frequently: reuses their strings. */
  name(): string {
    const start = this.#offset + 1;
    const length = (this.#bytes[this.#offset] ?? 0) - SHORT_TEXT_TAG;
    if (length < 1 || length >= SHORT_TEXT || start + length > this.#bytes.length)
      return this.text();
    const place =
      ((this.#bytes[start] ?? 0) * 7 + (this.#bytes[start + length - 1] ?? 0) + length * 31) %
      RECENT_NAMES;
    const recent = recentNames[place] ?? "";
    if (recent.length === length && this.#isNext(place, length)) {
      this.#offset = start + length;
      return recent;
    }
    const name = this.text();
    // Only ASCII is as long as its bytes, which the comparison above relies on.
    if (name.length !== length) return name;
    // A time limit can end this function anywhere. A name must never have the bytes of another.
    recentNames[place] = "";
    for (let at = 0; at < length; at += 1)
      recentBytes[place * SHORT_TEXT + at] = name.charCodeAt(at);
    recentNames[place] = interned(name);
    return name;
  }

  /** The next value, which must be a whole number of at least `minimum`. */
  wholeNumber(minimum: number): number {
    const value = this.value();
    if (typeof value === "number" && Number.isSafeInteger(value) && value >= minimum) return value;
    return this.fail(`a whole number from ${minimum} on expected`);
  }

  value(depth = 0): Data | undefined {
    const head = this.byte();
    if (head < SHORT_OBJECT) return head;
    if (head >= 0xe0) return head - 256;
    if (head < SHORT_ARRAY) return this.#object(head - SHORT_OBJECT, depth);
    if (head < SHORT_TEXT_TAG) return this.#array(head - SHORT_ARRAY, depth);
    if (head < tag.nil) return this.#text(head - SHORT_TEXT_TAG);
    switch (head) {
      case tag.nil:
        return null;
      case tag.undefined:
        return depth === 0 ? undefined : this.fail("undefined inside of a value");
      case tag.false:
        return false;
      case tag.true:
        return true;
      case tag.bytes: {
        const length = this.#count();
        const start = this.#take(length);
        this.#allocate(heapBytes.bytes);
        // Not `slice`, which does not copy a Buffer.
        return new Uint8Array(this.#bytes.subarray(start, start + length));
      }
      case tag.float64: {
        const value = this.#number(8).getFloat64(0);
        return Number.isNaN(value) ? this.fail("NaN") : value + 0;
      }
      case tag.int32:
        return this.#number(4).getInt32(0);
      case tag.int64:
        return this.#number(8).getBigInt64(0);
      case tag.text16:
        return this.#text(this.#number(2).getUint16(0));
      case tag.text32:
        return this.#text(this.#count());
      case tag.array32:
        return this.#array(this.#count(), depth);
      case tag.object32:
        return this.#object(this.#count(), depth);
      default:
        return this.fail(`unknown type ${head}`);
    }
  }

  /** Checks the next value like `value`, but fills no objects and builds no short text. */
  skip(): undefined {
    this.#isSkipping = true;
    this.value();
    this.#isSkipping = false;
  }

  /** Reads what `DataWriter.block` wrote. The result shares the memory of the source. */
  block(): Uint8Array {
    const length = this.wholeNumber(0);
    const start = this.#take(length);
    return this.#bytes.subarray(start, start + length);
  }

  skipBlock(): void {
    this.#take(this.wholeNumber(0));
  }

  /** Returns all remaining bytes. They share the memory of the source. */
  rest(): Uint8Array {
    return this.#bytes.subarray(this.#take(this.#bytes.length - this.#offset));
  }

  get isAtEnd(): boolean {
    return this.#offset === this.#bytes.length;
  }

  /** Reads a count, and then as many items. */
  list<Item>(readItem: () => Item): Item[] {
    const items: Item[] = [];
    for (let count = this.wholeNumber(0); count > 0; count -= 1) items.push(readItem());
    return items;
  }

  /** Call last: bytes that belong to no value are as wrong as missing ones. */
  end(): void {
    if (this.#offset !== this.#bytes.length)
      this.fail(`${this.#bytes.length - this.#offset} bytes too many`);
  }

  #object(count: number, depth: number): Data {
    if (depth >= maxDataDepth) this.fail(TOO_DEEP);
    this.#allocate(heapBytes.container + count * heapBytes.slot);
    const object: Record<string, Data> = {};
    for (let at = 0; at < count; at += 1) {
      const name = this.name();
      const member = this.value(depth + 1) as Data; // undefined was refused
      if (!this.#isSkipping) setMember(object, name, member);
    }
    return object;
  }

  #array(count: number, depth: number): Data {
    if (depth >= maxDataDepth) this.fail(TOO_DEEP);
    // A wrong count must reach the end of the bytes, not the end of the memory.
    if (count > this.#bytes.length - this.#offset) this.fail("the end comes too early");
    this.#allocate(heapBytes.container + count * heapBytes.slot);
    // The first `push` would reserve 17 slots.
    if (count === 1) return [this.value(depth + 1) as Data]; // undefined was refused
    const array: Data[] = [];
    for (let at = 0; at < count; at += 1) array.push(this.value(depth + 1) as Data);
    return array;
  }

  #allocate(sizeBytes: number): void {
    this.#containerBytes += sizeBytes;
    if (this.#containerBytes > this.#maxContainerBytes) {
      this.fail(`objects and arrays of more than ${this.#maxContainerBytes} bytes in memory`);
    }
  }

  #text(length: number): string {
    const start = this.#take(length);
    const units = length < SHORT_TEXT ? unitLists[length] : undefined;
    if (units !== undefined) {
      let bits = 0;
      for (let at = 0; at < length; at += 1) bits |= units[at] = this.#bytes[start + at] ?? 0;
      if (bits <= 0x7f) return this.#isSkipping ? "" : String.fromCharCode(...units);
    }
    try {
      return readUtf8(this.#bytes, start, start + length);
    } catch {
      return this.fail("text that is not UTF-8");
    }
  }

  /** Returns true if the next short text is the recent name at this place. */
  #isNext(place: number, length: number): boolean {
    const bytes = this.#bytes;
    const start = this.#offset + 1;
    for (let at = 0; at < length; at += 1)
      if (recentBytes[place * SHORT_TEXT + at] !== bytes[start + at]) return false;
    return true;
  }

  #count(): number {
    return this.#number(4).getUint32(0);
  }

  /** Returns a view of the next bytes, valid until the next number. */
  #number(length: number): DataView {
    const start = this.#take(length);
    for (let at = 0; at < length; at += 1) scratch.setUint8(at, this.#bytes[start + at] ?? 0);
    return scratch;
  }

  #take(length: number): number {
    const start = this.#offset;
    if (length > this.#bytes.length - start) this.fail("the end comes too early");
    this.#offset = start + length;
    return start;
  }

  /** Throws `QUORATE_BYTES_MALFORMED` for the current place. */
  fail(problem: string): never {
    throw new QuorateError({
      code: "QUORATE_BYTES_MALFORMED",
      message: `byte ${this.#offset} of ${this.#bytes.length}: ${problem}`,
      hint: "the bytes were damaged, or another program wrote them; check what sends or stores them",
    });
  }
}

const sharedWriter = new DataWriter();

/** Returns the bytes that `write` writes. Must not be nested. */
export function bytesOf(write: (writer: DataWriter) => void): Uint8Array {
  // An error or a time limit may have ended the previous use in the middle.
  sharedWriter.clear();
  write(sharedWriter);
  return sharedWriter.takePooled();
}

/** Returns the bytes of a value. They may share a buffer with others. */
export function encodeValue(value: Data): Uint8Array {
  sharedWriter.clear();
  sharedWriter.value(value);
  return sharedWriter.takePooled();
}

/** Returns a new value for what `encodeValue` wrote. */
export function decodeValue(bytes: Uint8Array): Data {
  return new DataReader(bytes).data();
}

/** Returns the engine's one copy of a name, which maps and objects compare by identity instead of by content. */
export function interned(name: string): string {
  return Object.keys({ [name]: true })[0] ?? name;
}

/** `Array.isArray`, which does not narrow readonly arrays. */
function isArray(value: object): value is readonly Data[] {
  return Array.isArray(value);
}
