// Plain data: the values that tables, inputs and results may hold. A value is accepted only if its
// bytes reproduce it exactly, and if it needs a limited amount of memory when it is decoded.

import { QuorateError } from "@quorate/contracts";

/** Plain data. A number is not `NaN`, a bigint has 64 bits, and a string is well-formed Unicode. */
export type Data =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | readonly Data[]
  | { readonly [name: string]: Data };

/** The levels of nesting that data may have. Deeper data could exhaust the stack of a reader. */
export const maxDataDepth = 128;
/** The most memory that one value may need, as `heapBytesOf` measures it. */
export const maxDataBytes: number = 16 * 1024 * 1024;

/**
 * The approximate memory of decoded values in V8. Limits use these sizes, because a single encoded
 * byte can become an object.
 */
export const heapBytes = { slot: 8, string: 24, container: 56, bytes: 184 } as const;

/**
 * Matches half a surrogate pair. It is faster than `String.isWellFormed`, which calls into the
 * runtime of V8.
 */
const halfPair = /\p{Surrogate}/u;
/**
 * For each length, the latest property name that was well-formed. Comparing a name with it is
 * faster than testing `halfPair` again.
 */
const checkedNames = Array.from({ length: 32 }, () => "");

/** Returns false for a string with half a surrogate pair, which UTF-8 cannot encode. */
export function isWellFormed(value: string): boolean {
  return !halfPair.test(value);
}

/**
 * Returns a copy of plain data, or undefined for undefined. Properties that are undefined are left
 * out, and -0 becomes 0. The copy has no getters, so encoding it runs no code of the user.
 *
 * Throws `QUORATE_INPUT_INVALID/notPlainData` with the path of the first value that is not plain
 * data.
 */
export function copyData(value: unknown): Data | undefined {
  // Each call has its own copier, because a getter of the value may call this function again.
  return value === undefined ? undefined : new DataCopier().copy(value, 0);
}

/** Returns the approximate memory of plain data. Throws like `copyData`. */
export function heapBytesOf(value: unknown): number {
  const copier = new DataCopier();
  copier.copy(value ?? null, 0);
  return copier.sizeBytes;
}

/** Returns true if both values hold the same data, whatever the order of their properties. */
export function isSameData(one: Data | undefined, other: Data | undefined): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || one === null) return false;
  if (typeof other !== "object" || other === null) return false;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  if (ArrayBuffer.isView(one) !== ArrayBuffer.isView(other)) return false;
  const entries = Object.entries(one);
  const otherValues = new Map(Object.entries(other));
  if (entries.length !== otherValues.size) return false;
  return entries.every(
    ([name, value]) => otherValues.has(name) && isSameData(value, otherValues.get(name)),
  );
}

/** Adds a property, even if it is named `__proto__`. An assignment would set the prototype. */
export function setProperty(target: Record<string, Data>, name: string, value: Data): void {
  if (name === "__proto__") {
    const descriptor = { value, enumerable: true, configurable: true, writable: true };
    Object.defineProperty(target, name, descriptor);
  } else {
    target[name] = value;
  }
}

/** Checks, copies and measures one value. */
class DataCopier {
  #sizeBytes = 0;
  /** The index or property name that is being copied at each depth, for error messages. */
  readonly #path: (string | number)[] = [];

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  copy(value: unknown, depth: number): Data {
    this.#grow(heapBytes.slot, depth);
    switch (typeof value) {
      case "number":
        if (Number.isNaN(value)) throw this.#invalid("NaN", depth);
        return value + 0; // turns -0 into 0
      case "string":
        if (!isWellFormed(value)) throw this.#invalid("a string with half a surrogate pair", depth);
        this.#grow(heapBytes.string + value.length, depth);
        return value;
      case "boolean":
        return value;
      case "bigint":
        if (BigInt.asIntN(64, value) !== value) {
          throw this.#invalid("a bigint of more than 64 bits", depth);
        }
        this.#grow(heapBytes.string, depth);
        return value;
      case "object":
        return this.#copyObject(value, depth);
      default:
        throw this.#invalid(value === undefined ? "undefined" : `a ${typeof value}`, depth);
    }
  }

  #copyObject(value: object | null, depth: number): Data {
    if (value === null) return null;
    if (depth >= maxDataDepth) {
      throw this.#invalid(`more than ${maxDataDepth} levels of nesting`, depth);
    }
    if (value instanceof Uint8Array) {
      this.#grow(heapBytes.bytes + value.byteLength, depth);
      return new Uint8Array(value);
    }
    this.#grow(heapBytes.container, depth);
    return Array.isArray(value)
      ? this.#copyItems(value, depth)
      : this.#copyProperties(value, depth);
  }

  #copyItems(array: readonly unknown[], depth: number): Data {
    const copy: Data[] = [];
    for (let at = 0; at < array.length; at += 1) {
      this.#path[depth] = at;
      copy.push(this.copy(array[at], depth + 1));
    }
    return copy;
  }

  #copyProperties(object: object, depth: number): Data {
    if (!isPlainObject(object)) {
      throw this.#invalid(`an instance of ${object.constructor.name}`, depth);
    }
    const copy: Record<string, Data> = {};
    // `for in` is several times as fast as `Object.entries`, which allocates each pair.
    for (const name in object) {
      const value = object[name];
      if (value === undefined || !Object.prototype.hasOwnProperty.call(object, name)) continue;
      this.#path[depth] = name;
      this.#checkName(name, depth);
      setProperty(copy, name, this.copy(value, depth + 1));
    }
    return copy;
  }

  /** Checks and measures the name of a property like any other string. */
  #checkName(name: string, depth: number): void {
    const isShort = name.length < checkedNames.length;
    if (isShort && checkedNames[name.length] === name) {
      this.#grow(heapBytes.slot + heapBytes.string + name.length, depth);
      return;
    }
    this.copy(name, depth);
    if (isShort) checkedNames[name.length] = name;
  }

  #grow(bytes: number, depth: number): void {
    this.#sizeBytes += bytes;
    if (this.#sizeBytes > maxDataBytes) {
      throw this.#invalid(`more than ${maxDataBytes} bytes`, depth);
    }
  }

  #invalid(found: string, depth: number): QuorateError {
    const path = this.#path.slice(0, depth);
    const steps = path.map((step) => `[${JSON.stringify(step)}]`);
    return new QuorateError({
      code: "QUORATE_INPUT_INVALID",
      reason: "notPlainData",
      message: `value${steps.join("")} is ${found}, not plain data`,
      hint:
        "use objects, arrays, strings, numbers, booleans, null, 64-bit bigints and bytes; " +
        "convert dates, maps and classes",
      details: { path },
    });
  }
}

function isPlainObject(object: object): object is Readonly<Record<string, unknown>> {
  const prototype: unknown = Object.getPrototypeOf(object);
  if (prototype === Object.prototype || prototype === null) return true;
  // An object of another realm has that realm's `Object.prototype`, which has no prototype.
  return Object.getPrototypeOf(prototype) === null;
}
