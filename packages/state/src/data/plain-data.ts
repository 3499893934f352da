// Defines plain data, the kind of value allowed in tables, inputs and results. A value is only
// accepted if it survives encoding and decoding unchanged, and if the decoded form fits within a
// memory limit.

import { QuorateError } from "@quorate/contracts";

/**
 * A plain data value. Numbers can't be `NaN`, bigints must fit in 64 bits, and strings must be
 * well-formed Unicode.
 */
export type Data =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | readonly Data[]
  | { readonly [name: string]: Data };

/** The maximum nesting depth. Anything deeper could overflow the stack during decoding. */
export const maxDataDepth = 128;
/** The maximum memory that a single value may use, as measured by `heapBytesOf`. */
export const maxDataBytes: number = 16 * 1024 * 1024;

/**
 * Approximate sizes of decoded values in V8. Limits are based on these rather than on encoded
 * sizes, because a single encoded byte can expand into a whole object.
 */
export const heapBytes = { slot: 8, string: 24, container: 56, bytes: 184 } as const;

/**
 * Matches a lone surrogate. This regex is faster than `String.isWellFormed`, which calls into the
 * V8 runtime.
 */
const halfPair = /\p{Surrogate}/u;
/**
 * The most recently validated property name of each length. Comparing against it is faster than
 * running `halfPair` again.
 */
const checkedNames = Array.from({ length: 32 }, () => "");

/** Returns false if the string contains a lone surrogate, which UTF-8 can't encode. */
export function isWellFormed(value: string): boolean {
  return !halfPair.test(value);
}

/**
 * Returns a deep copy of plain data, or undefined if `value` is undefined. Undefined properties are
 * dropped and -0 becomes 0. The copy doesn't have any getters, so encoding it can't run user code.
 *
 * Throws `QUORATE_INPUT_INVALID/notPlainData` with the path to the first value that isn't plain
 * data.
 */
export function copyData(value: unknown): Data | undefined {
  // Use a new copier each time, because a getter on the value could re-enter this function.
  return value === undefined ? undefined : new DataCopier().copy(value, 0);
}

/** Estimates how much memory a plain data value uses. Throws the same errors as `copyData`. */
export function heapBytesOf(value: unknown): number {
  const copier = new DataCopier();
  copier.copy(value ?? null, 0);
  return copier.sizeBytes;
}

/** Returns true if the two values are deeply equal, ignoring property order. */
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

/**
 * Sets an own property, even one named `__proto__`, where a plain assignment would change the
 * prototype instead.
 */
export function setProperty(target: Record<string, Data>, name: string, value: Data): void {
  if (name === "__proto__") {
    const descriptor = { value, enumerable: true, configurable: true, writable: true };
    Object.defineProperty(target, name, descriptor);
  } else {
    target[name] = value;
  }
}

/** Validates, copies and measures a value in a single pass. */
class DataCopier {
  #sizeBytes = 0;
  /** The index or property name being copied at each depth, used in error messages. */
  readonly #path: (string | number)[] = [];

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  copy(value: unknown, depth: number): Data {
    this.#grow(heapBytes.slot, depth);
    switch (typeof value) {
      case "number":
        if (Number.isNaN(value)) throw this.#invalid("NaN", depth);
        return value + 0; // normalizes -0 to 0
      case "string":
        if (!isWellFormed(value)) throw this.#invalid("a string with a lone surrogate", depth);
        this.#grow(heapBytes.string + value.length, depth);
        return value;
      case "boolean":
        return value;
      case "bigint":
        if (BigInt.asIntN(64, value) !== value) {
          throw this.#invalid("a bigint that doesn't fit in 64 bits", depth);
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
      throw this.#invalid(`nested more than ${maxDataDepth} levels deep`, depth);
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
    // `for...in` is several times faster than `Object.entries`, which allocates an array for each
    // property.
    for (const name in object) {
      const value = object[name];
      if (value === undefined || !Object.prototype.hasOwnProperty.call(object, name)) continue;
      this.#path[depth] = name;
      this.#checkName(name, depth);
      setProperty(copy, name, this.copy(value, depth + 1));
    }
    return copy;
  }

  /** Validates and measures a property name in the same way as any other string. */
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
      throw new QuorateError({
        code: "QUORATE_INPUT_INVALID",
        reason: "notPlainData",
        message: `value is too large: it takes up more than ${maxDataBytes} bytes of memory`,
        hint: "use a smaller value, or split it across several records or calls",
        details: { path: this.#path.slice(0, depth) },
      });
    }
  }

  #invalid(found: string, depth: number): QuorateError {
    const path = this.#path.slice(0, depth);
    const steps = path.map((step) => `[${JSON.stringify(step)}]`);
    return new QuorateError({
      code: "QUORATE_INPUT_INVALID",
      reason: "notPlainData",
      message: `value${steps.join("")} is not plain data: it is ${found}`,
      hint:
        "use only objects, arrays, strings, numbers, booleans, null, 64-bit bigints and byte " +
        "arrays; convert dates, maps and class instances first",
      details: { path },
    });
  }
}

export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return true;
  // Plain objects from another realm inherit from that realm's `Object.prototype`, which we
  // recognize by its null prototype.
  return Object.getPrototypeOf(prototype) === null;
}
