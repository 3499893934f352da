// Run-time validation for the arguments of public functions, since type checking doesn't help plain
// JavaScript callers. All packages share these schemas so that their error messages are consistent.

import { idRule, isId } from "@quorate/core/internal";
import { QuorateError } from "../errors.ts";
import { describeValue, quoteValue } from "./describe-value.ts";
import { findPathMistake } from "./path-mistakes.ts";

/** Describes the part of a value that failed validation. */
export type Mismatch = {
  readonly path: string;
  readonly expected: string;
  readonly value: unknown;
  /**
   * Set when the object at `path` has an unknown property, in which case `value` is the property's
   * name.
   */
  readonly isName?: true;
  /**
   * Lets the error show `value` if it's a number or a short string. By default, the error only gives
   * its type and size, in case it's a secret.
   */
  readonly isQuotable?: true;
  /** How to fix this particular mistake. It replaces the hint that was passed to `check`. */
  readonly hint?: string;
};

/** Validates a value. Returns the first mismatch found, or undefined if the value is valid. */
export type Schema = (value: unknown, path: string) => Mismatch | undefined;

/** A value to validate, along with what to put in the error if it's invalid. */
export type Checked = {
  /**
   * The argument's name in the public API. Leave this empty for an options object, so that the
   * error message starts with the option's name.
   */
  readonly name: string;
  readonly value: unknown;
  /**
   * Tells the user how to fix the problem, for example what to pass instead or where the option is
   * documented.
   */
  readonly hint: string;
  /** The error code to throw. Defaults to `QUORATE_OPTIONS_INVALID`. */
  readonly code?: string;
};

/**
 * Validates options or any other user-supplied value, using a custom hint in the error.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` (or `checked.code`, if set) if the value doesn't
 *   match the schema.
 */
export function check(schema: Schema, checked: Checked): void {
  checkArgument(callback, "schema", schema);
  checkArgument(anyObject, "checked", checked);
  const { name, value, hint, code = "QUORATE_OPTIONS_INVALID" } = checked;
  const mismatch = schema(value, name);
  if (mismatch === undefined) return;
  const { path, expected } = mismatch;
  const part = path || "the options argument";
  const subject = mismatch.isName ? `property names in ${part}` : part;
  const describe = mismatch.isQuotable ? quoteValue : describeValue;
  throw new QuorateError({
    code,
    message: `${subject} must be ${expected}, not ${describe(mismatch.value)}.`,
    hint: mismatch.hint ?? hint,
    details: { option: path, expected },
  });
}

/**
 * Validates an argument to a public function. Doesn't allocate if the value is valid and the schema
 * was created with `is`.
 *
 * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if the value doesn't match the schema.
 */
export function checkArgument(schema: Schema, name: string, value: unknown): void {
  if (typeof schema === "function" && schema(value, name) === undefined) return;
  check(schema, {
    name,
    value,
    hint: "fix the argument; the call had no effect",
    code: "QUORATE_ARGUMENT_INVALID",
  });
}

/**
 * Creates a schema from a predicate, for example
 * `is("an even number", (value) => value % 2 === 0)`. Its errors don't reveal the value.
 */
export function is(expected: string, accepts: (value: unknown) => boolean): Schema {
  return (value, path) => (accepts(value) ? undefined : { path, expected, value });
}

/** Like `is`, but for amounts and choices, which aren't secret and so can be shown in errors. */
function isPublic(expected: string, accepts: (value: unknown) => boolean): Schema {
  return (value, path) =>
    accepts(value) ? undefined : { path, expected, value, isQuotable: true };
}

export const text: Schema = is(
  "a non-empty string",
  (value) => typeof value === "string" && value !== "",
);

/**
 * Accepts a file or directory path, unless it has leftover shell syntax such as quotes, a carriage
 * return or a leading `~`.
 */
export const filePath: Schema = (value, path) => {
  const mistake = typeof value === "string" ? findPathMistake(value) : undefined;
  if (mistake === undefined) return text(value, path);
  return { path, expected: mistake.expected, value, hint: mistake.hint };
};

export const string: Schema = is("a string", (value) => typeof value === "string");

export const number: Schema = is("a number", (value) => typeof value === "number");

/** Accepts any object or array, regardless of its contents. */
export const anyObject: Schema = is("an object", isObject);

export const flag: Schema = isPublic("true or false", (value) => typeof value === "boolean");

export const callback: Schema = is("a function", (value) => typeof value === "function");

/**
 * Accepts a `Uint8Array` from any realm. `instanceof` alone isn't enough, because some test
 * frameworks run code in separate realms.
 */
export const bytes: Schema = is(
  "a Uint8Array",
  (value) =>
    value instanceof Uint8Array ||
    (ArrayBuffer.isView(value) && Reflect.get(value, Symbol.toStringTag) === "Uint8Array"),
);

/** Accepts a non-negative number of milliseconds, including fractions and `Infinity`. */
export const duration: Schema = isPublic(
  "a non-negative number of milliseconds",
  (value) => typeof value === "number" && value >= 0,
);

export const signal: Schema = is(
  "an AbortSignal",
  (value) =>
    hasMethods(value, ["addEventListener"]) &&
    "aborted" in value &&
    typeof value.aborted === "boolean",
);

/** Accepts an integer between `from` and `to` inclusive. */
export function wholeNumber({ from, to }: { readonly from: number; readonly to?: number }): Schema {
  const bounds = to === undefined ? `of at least ${from}` : `from ${from} to ${to}`;
  return isPublic(
    `a whole number ${bounds}`,
    (value) =>
      Number.isSafeInteger(value) &&
      Number(value) >= from &&
      Number(value) <= (to ?? Number.MAX_SAFE_INTEGER),
  );
}

export const count: Schema = wholeNumber({ from: 0 });

export function oneOf(...allowed: readonly string[]): Schema {
  const names = allowed.map((name) => JSON.stringify(name)).join(" or ");
  const expected = names || "omitted because there is nothing to choose from";
  return isPublic(expected, (value) => typeof value === "string" && allowed.includes(value));
}

/**
 * Accepts any object that has all of the given methods. Use it to check that a value implements an
 * interface.
 */
export function port(name: string, ...methods: readonly string[]): Schema {
  const expected = `${name} with the methods ${methods.join(", ")}`;
  return (value, path) => {
    if (hasMethods(value, methods)) return undefined;
    // Listing the methods only helps someone who's implementing the interface.
    if (typeof value === "string") return { path, expected: name, value };
    if (typeof value === "function") return { path, expected, value, hint: hintToCall(value) };
    return { path, expected, value };
  };
}

/** Returns the hint for a function or class that was passed in place of an object. */
function hintToCall(factory: { readonly name: string }): string {
  const isClass = /^class\b/.test(Function.prototype.toString.call(factory));
  const call = `${isClass ? "new " : ""}${factory.name || "create"}(…)`;
  const advice = `call it and pass the result, as in \`${call}\``;
  return isClass ? advice : `pass an object with those methods. If this is its factory, ${advice}`;
}

const codecMethods = port("a codec", "encode", "decode");

/** Accepts a `Codec`. The hint for any other value names a codec to use. */
export const codec: Schema = (value, path) => {
  const mismatch = codecMethods(value, path);
  const hint = "import `msgpackCodec` from @quorate/codec-msgpack and pass `codec: msgpackCodec()`";
  return mismatch && { hint, ...mismatch };
};

/** Extends a schema to also accept undefined. */
export function optional(schema: Schema): Schema {
  return (value, path) => (value === undefined ? undefined : schema(value, path));
}

export function listOf(schema: Schema): Schema {
  return (value, path) => {
    if (!Array.isArray(value)) return { path, expected: "an array", value };
    // Building a path string costs more than most checks, so only build one for the element that's
    // invalid.
    const position = value.findIndex((element) => schema(element, path) !== undefined);
    return position === -1 ? undefined : schema(value[position], `${path}[${position}]`);
  };
}

/** Accepts an object with arbitrary keys, as long as every value matches `schema`. */
export function recordOf(schema: Schema): Schema {
  return (value, path) => {
    const keys = isObject(value) ? Object.keys(value) : [];
    return object(Object.fromEntries(keys.map((key) => [key, schema])))(value, path);
  };
}

/**
 * Accepts an object whose properties match the given schemas, ignoring any extra properties. The
 * compiler makes sure that every property of `T` has a schema.
 */
export function object<T>(properties: { readonly [Key in keyof Required<T>]: Schema }): Schema {
  const entries = Object.entries<Schema>(properties);
  return (value, path) => {
    if (!isObject(value) || Array.isArray(value)) return { path, expected: "an object", value };
    for (const [key, schema] of entries) {
      const mismatch = schema(Reflect.get(value, key), key);
      if (mismatch !== undefined) {
        return path === "" ? mismatch : { ...mismatch, path: `${path}.${mismatch.path}` };
      }
    }
    return undefined;
  };
}

/**
 * Like `object`, but rejects unknown properties so that a misspelled option isn't silently ignored.
 */
export function exactObject<T>(
  properties: { readonly [Key in keyof Required<T>]: Schema },
): Schema {
  const values = object<T>(properties);
  const names = new Set(Object.keys(properties));
  const known = names.size === 0 ? isPublic("absent", () => false) : oneOf(...names);
  return (value, path) => {
    const mismatch = values(value, path);
    if (mismatch !== undefined || !isObject(value)) return mismatch;
    // This runs on every call that takes options, so use `for...in` to avoid the array that
    // `Object.keys` would allocate.
    for (const key in value) {
      if (names.has(key) || !Object.hasOwn(value, key)) continue;
      const unknown = known(key, path);
      return unknown && { ...unknown, isName: true };
    }
    return undefined;
  };
}

/**
 * Accepts an object that only has the named properties. Validating their values is up to the
 * caller.
 */
export function onlyKeys(...names: readonly string[]): Schema {
  return exactObject(Object.fromEntries(names.map((name) => [name, () => undefined])));
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null;
}

function hasMethods(value: unknown, methods: readonly string[]): value is object {
  return (
    isObject(value) && methods.every((method) => typeof Reflect.get(value, method) === "function")
  );
}

/**
 * Accepts a valid cluster name or node ID. Without this check, a node whose name can't be encoded
 * would start normally and then drop every message to its peers.
 */
export const id: Schema = (value, path) => {
  if (isId(value)) return undefined;
  return text(value, path) ?? { path, expected: idRule, value, isQuotable: true };
};
