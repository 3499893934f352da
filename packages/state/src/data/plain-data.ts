// Plain data: the values that tables, inputs and answers may hold. A value is accepted only if its
// bytes reproduce it exactly, and if it needs a limited amount of heap when it is decoded.

import { QuorateError } from "@quorate/contracts";

/** Plain data: numbers except NaN, bigints of 64 bits, and text that is well-formed Unicode. */
export type Data =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | readonly Data[]
  | { readonly [member: string]: Data };

/** The levels of nesting that data may have. Deeper data could exhaust the stack of a reader. */
export const maxDataDepth = 128;
/** The memory of the largest value, as measured by `DataCopier`. */
export const maxDataBytes: number = 16 * 1024 * 1024;

/** The approximate memory of decoded values in V8. One byte in the log can become an object. */
export const heapBytes = { slot: 8, text: 24, container: 56, bytes: 184 } as const;

/** Faster than `isWellFormed`, which calls the runtime of V8. */
const halfPair = /\p{Surrogate}/u;
/** For each length, the latest well-formed member name. Comparing costs less than `halfPair`. */
const checkedNames = Array.from({ length: 32 }, () => "");

/** Returns false for a string with half a surrogate pair, which UTF-8 cannot encode. */
export function isWellFormed(text: string): boolean {
  return !halfPair.test(text);
}

/**
 * Returns a copy of plain data, or undefined for undefined. Members that are undefined are left
 * out, and -0 becomes 0. The copy has no getters, so encoding it runs no code of the user.
 *
 * Throws `QUORATE_DATA_INVALID` with the place of the first value that is not plain data.
 */
export function transientData(value: unknown): Data | undefined {
  // A getter of the value may copy other data, so no copier is shared.
  return value === undefined ? undefined : new DataCopier().copy(value, 0);
}

/** Returns the approximate memory of plain data. Throws like `transientData`. */
export function heapBytesOf(value: unknown): number {
  const copier = new DataCopier();
  copier.copy(value ?? null, 0);
  return copier.sizeBytes;
}

/** Copies and measures one value. */
class DataCopier {
  #sizeBytes = 0;
  readonly #path: (string | number)[] = [];

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  copy(value: unknown, depth: number): Data {
    this.#grow(heapBytes.slot, depth);
    switch (typeof value) {
      case "number":
        if (Number.isNaN(value)) throw this.#invalid("NaN", depth);
        return value + 0;
      case "string":
        if (!isWellFormed(value)) throw this.#invalid("text with half a surrogate pair", depth);
        this.#grow(heapBytes.text + value.length, depth);
        return value;
      case "boolean":
        return value;
      case "bigint":
        if (BigInt.asIntN(64, value) !== value)
          throw this.#invalid("a bigint of more than 64 bits", depth);
        this.#grow(heapBytes.text, depth);
        return value;
      case "object":
        return this.#copyObject(value, depth);
      default:
        throw this.#invalid(value === undefined ? "undefined" : `a ${typeof value}`, depth);
    }
  }

  #copyObject(value: object | null, depth: number): Data {
    if (value === null) return null;
    if (depth >= maxDataDepth)
      throw this.#invalid(`more than ${maxDataDepth} levels of nesting`, depth);
    if (value instanceof Uint8Array) {
      this.#grow(heapBytes.bytes + value.byteLength, depth);
      return new Uint8Array(value);
    }
    this.#grow(heapBytes.container, depth);
    if (Array.isArray(value)) {
      const copy: Data[] = [];
      for (let at = 0; at < value.length; at += 1) {
        this.#path[depth] = at;
        copy.push(this.copy(value[at], depth + 1));
      }
      return copy;
    }
    const prototype: unknown = Object.getPrototypeOf(value);
    // The prototype of plain objects has none itself, also if they come from another realm.
    if (
      prototype !== Object.prototype &&
      prototype !== null &&
      Object.getPrototypeOf(prototype) !== null
    ) {
      throw this.#invalid(`an instance of ${value.constructor.name}`, depth);
    }
    const copy: Record<string, Data> = {};
    // `for in` is several times as fast as `Object.entries`, which allocates each pair.
    for (const name in value) {
      const member = (value as Readonly<Record<string, unknown>>)[name]; // a plain object
      if (member === undefined || !Object.prototype.hasOwnProperty.call(value, name)) continue;
      this.#path[depth] = name;
      this.#name(name, depth);
      setMember(copy, name, this.copy(member, depth + 1));
    }
    return copy;
  }

  #name(name: string, depth: number): void {
    const isShort = name.length < checkedNames.length;
    if (isShort && checkedNames[name.length] === name)
      return this.#grow(heapBytes.slot + heapBytes.text + name.length, depth);
    this.copy(name, depth);
    if (isShort) checkedNames[name.length] = name;
  }

  #grow(bytes: number, depth: number): void {
    this.#sizeBytes += bytes;
    if (this.#sizeBytes > maxDataBytes)
      throw this.#invalid(`more than ${maxDataBytes} bytes`, depth);
  }

  #invalid(found: string, depth: number): QuorateError {
    const place = this.#path.slice(0, depth).map((step) => `[${JSON.stringify(step)}]`);
    return new QuorateError({
      code: "QUORATE_DATA_INVALID",
      message: `value${place.join("")} is ${found}, not plain data`,
      hint: "use objects, arrays, text, numbers, booleans, null, 64-bit bigints and bytes; convert dates, maps and classes",
      details: { path: this.#path.slice(0, depth) },
    });
  }
}

/** Returns true if both values hold the same data, whatever the order of their members. */
export function isSameData(one: Data | undefined, other: Data | undefined): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null)
    return false;
  if (
    Array.isArray(one) !== Array.isArray(other) ||
    one instanceof Uint8Array !== other instanceof Uint8Array
  )
    return false;
  const [members, others] = [Object.entries(one), new Map(Object.entries(other))];
  if (members.length !== others.size) return false;
  return members.every(
    ([name, member]) => others.has(name) && isSameData(member, others.get(name)),
  );
}

/** Assigns a member, also one named `__proto__`, which an assignment would take for the prototype. */
export function setMember(target: Record<string, Data>, name: string, value: Data): void {
  if (name !== "__proto__") target[name] = value;
  else
    Object.defineProperty(target, name, {
      value,
      enumerable: true,
      configurable: true,
      writable: true,
    });
}
