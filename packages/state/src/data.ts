// Plain data: the values that tables, inputs and answers may hold. A value is accepted only if a snapshot and a message
// reproduce it exactly, because a server that was restored must hold what the others hold.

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

/** Levels of nesting that data may have. Deeper data could exhaust the stack of one server and not of another. */
export const maxDataDepth = 128;
/** The size of the largest value, as measured by `DataCopier`. */
const maxDataBytes: number = 16 * 1024 * 1024;

const HEADER_BYTES = 24;
const NUMBER_BYTES = 8;
/** Faster than `isWellFormed`, which calls the runtime of V8. */
const halfPair = /\p{Surrogate}/u;
/** For each length, the latest member name that was well-formed. Names repeat, and comparing them costs less than `halfPair`. */
const checkedNames = Array.from({ length: 32 }, () => "");

/** Copies values to plain data, frozen by default, and measures them. */
export class DataCopier {
  /** The approximate size of the latest copy in memory, in bytes. Equal on every server. */
  sizeBytes = 0;
  /** True if the latest copy holds bytes, which cannot be frozen. */
  holdsBytes = false;
  readonly #path: (string | number)[] = [];
  readonly #freezes: boolean;

  /** Freezing is slow. A copy that is only hashed or encoded does not need it. */
  constructor({ freezes = true }: { readonly freezes?: boolean } = {}) {
    this.#freezes = freezes;
  }

  /**
   * Returns a copy. Members that are undefined are left out, and -0 becomes 0. Numbers and text are returned as they are.
   *
   * Throws `QUORATE_DATA_INVALID` with the place of the first value that is not plain data.
   */
  copy(value: unknown): Data {
    this.sizeBytes = 0;
    this.holdsBytes = false;
    return this.#copy(value, 0);
  }

  /** Like `copy`, but returns undefined for undefined, whose size is 0. */
  copyOptional(value: unknown): Data | undefined {
    if (value !== undefined) return this.copy(value);
    this.sizeBytes = 0;
    return undefined;
  }

  #copy(value: unknown, depth: number): Data {
    switch (typeof value) {
      case "number":
        if (Number.isNaN(value)) throw this.#invalid("NaN", depth);
        this.sizeBytes += NUMBER_BYTES;
        return value + 0;
      case "string":
        if (halfPair.test(value)) throw this.#invalid("text with half a surrogate pair", depth);
        this.#grow(HEADER_BYTES + value.length, depth);
        return value;
      case "boolean":
        this.sizeBytes += NUMBER_BYTES;
        return value;
      case "bigint":
        if (BigInt.asIntN(64, value) !== value)
          throw this.#invalid("a bigint of more than 64 bits", depth);
        this.sizeBytes += HEADER_BYTES;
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
    this.#grow(HEADER_BYTES, depth);
    if (value instanceof Uint8Array) {
      this.#grow(value.byteLength, depth);
      this.holdsBytes = true;
      return new Uint8Array(value);
    }
    if (Array.isArray(value)) {
      const copy: Data[] = [];
      for (let at = 0; at < value.length; at += 1) {
        this.#path[depth] = at;
        copy.push(this.#copy(value[at], depth + 1));
      }
      return this.#freezes ? Object.freeze(copy) : copy;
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
      setMember(copy, name, this.#copy(member, depth + 1));
    }
    return this.#freezes ? Object.freeze(copy) : copy;
  }

  #name(name: string, depth: number): void {
    const isShort = name.length < checkedNames.length;
    if (isShort && checkedNames[name.length] === name)
      return this.#grow(HEADER_BYTES + name.length, depth);
    this.#copy(name, depth);
    if (isShort) checkedNames[name.length] = name;
  }

  #grow(bytes: number, depth: number): void {
    this.sizeBytes += bytes;
    if (this.sizeBytes > maxDataBytes)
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

/**
 * Returns a value that its receiver may keep: bytes cannot be frozen, so values that hold any are copied. Everything else is
 * returned as it is.
 */
export function detached<Value extends Data | undefined>(value: Value): Value {
  return holdsBytes(value) ? (new DataCopier().copy(value) as Value) : value; // a copy has the type of its original
}

function holdsBytes(value: Data | undefined): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (value instanceof Uint8Array) return true;
  return (Array.isArray(value) ? value : Object.values(value)).some(holdsBytes);
}

const sharedCopier = new DataCopier();

/** Returns a frozen copy of plain data. Throws `QUORATE_DATA_INVALID`. */
export function plainData(value: unknown): Data | undefined {
  return sharedCopier.copyOptional(value);
}

const transientCopier = new DataCopier({ freezes: false });

/** Like `plainData`, for a copy that is only hashed or encoded. */
export function transientData(value: unknown): Data | undefined {
  return transientCopier.copyOptional(value);
}
