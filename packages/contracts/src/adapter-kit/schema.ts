// Validates the arguments of public functions, because types do not protect callers that use plain
// JavaScript. All packages use these schemas, so they report the same mistake in the same words.

import { idRule, isId } from "@quorate/core/internal";
import { QuorateError } from "../errors.ts";

/** The part of a value that does not match its schema. */
export type Mismatch = {
  readonly path: string;
  readonly expected: string;
  readonly value: unknown;
  /** Set if `value` is the name of an unknown property of the object at `path`. */
  readonly isName?: true;
};

/** Returns the first part of the value that does not match, or undefined if the value is valid. */
export type Schema = (value: unknown, path: string) => Mismatch | undefined;

/** The value to check, and the parts of the error message. */
export type Checked = {
  /**
   * The name of the argument in the public API. Empty for an options object, so that the message
   * begins with the name of the option.
   */
  readonly name: string;
  readonly value: unknown;
  /** The remedy, for example where the option is documented or which value to pass instead. */
  readonly hint: string;
  /** Default `QUORATE_OPTIONS_INVALID`. */
  readonly code?: string;
};

/**
 * Checks options or another value from a user, with a hint that the caller chooses.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID`, or the given code, if the value does not match
 * the
 *   schema.
 */
export function check(schema: Schema, checked: Checked): void {
  checkArgument(callback, "schema", schema);
  checkArgument(anyObject, "checked", checked);
  const { name, value, hint, code = "QUORATE_OPTIONS_INVALID" } = checked;
  const mismatch = schema(value, name);
  if (mismatch === undefined) return;
  const { path, expected } = mismatch;
  const part = path || "the argument with the options";
  const subject = mismatch.isName ? `a property of ${part}` : part;
  throw new QuorateError({
    code,
    message: `${subject} must be ${expected}, not ${describeValue(mismatch.value)}.`,
    hint,
    details: { option: path, expected },
  });
}

/**
 * Checks an argument of a public function. For a valid value and a schema that `is` created, the
 * check allocates nothing.
 *
 * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if the value does not match the schema.
 */
export function checkArgument(schema: Schema, name: string, value: unknown): void {
  if (typeof schema === "function" && schema(value, name) === undefined) return;
  check(schema, {
    name,
    value,
    hint: "correct the call; it had no effect",
    code: "QUORATE_ARGUMENT_INVALID",
  });
}

/**
 * Creates a schema from a predicate, for example
 * `is("an even number", (value) => value % 2 === 0)`.
 */
export function is(expected: string, accepts: (value: unknown) => boolean): Schema {
  return (value, path) => (accepts(value) ? undefined : { path, expected, value });
}

export const text: Schema = is(
  "a string that is not empty",
  (value) => typeof value === "string" && value !== "",
);

export const string: Schema = is("a string", (value) => typeof value === "string");

export const number: Schema = is("a number", (value) => typeof value === "number");

/** An object or an array, with any contents. */
export const anyObject: Schema = is("an object", isObject);

export const flag: Schema = is("true or false", (value) => typeof value === "boolean");

export const callback: Schema = is("a function", (value) => typeof value === "function");

/**
 * A `Uint8Array` of any realm. Some test frameworks use several realms, between which `instanceof`
 * is false.
 */
export const bytes: Schema = is(
  "a Uint8Array",
  (value) =>
    value instanceof Uint8Array ||
    (ArrayBuffer.isView(value) && Reflect.get(value, Symbol.toStringTag) === "Uint8Array"),
);

/** Milliseconds to wait: 0 or more, fractions and Infinity included. */
export const duration: Schema = is(
  "a number of milliseconds, 0 or more",
  (value) => typeof value === "number" && value >= 0,
);

export const signal: Schema = is(
  "an AbortSignal",
  (value) =>
    hasMethods(value, ["addEventListener"]) &&
    "aborted" in value &&
    typeof value.aborted === "boolean",
);

/** A whole number within bounds, both inclusive. */
export function wholeNumber({ from, to }: { readonly from: number; readonly to?: number }): Schema {
  const bounds = to === undefined ? `of at least ${from}` : `from ${from} to ${to}`;
  return is(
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
  return is(names, (value) => typeof value === "string" && allowed.includes(value));
}

/** An object that implements a port, recognised by its methods. */
export function port(name: string, ...methods: readonly string[]): Schema {
  return is(`${name} with the methods ${methods.join(", ")}`, (value) =>
    hasMethods(value, methods),
  );
}

/** Accepts undefined and every value that the schema accepts. */
export function optional(schema: Schema): Schema {
  return (value, path) => (value === undefined ? undefined : schema(value, path));
}

export function listOf(schema: Schema): Schema {
  return (value, path) => {
    if (!Array.isArray(value)) return { path, expected: "an array", value };
    // A path takes longer to build than most checks, so only an invalid element gets its own.
    const position = value.findIndex((element) => schema(element, path) !== undefined);
    return position === -1 ? undefined : schema(value[position], `${path}[${position}]`);
  };
}

/** An object with any keys, whose values all match the schema. */
export function recordOf(schema: Schema): Schema {
  return (value, path) => {
    const keys = isObject(value) ? Object.keys(value) : [];
    return object(Object.fromEntries(keys.map((key) => [key, schema])))(value, path);
  };
}

/**
 * An object with these properties, and possibly others. The compiler requires a schema for each
 * property of `T`.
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

/** Like `object`, but rejects other properties, so that a misspelled option is not ignored. */
export function exactObject<T>(
  properties: { readonly [Key in keyof Required<T>]: Schema },
): Schema {
  const values = object<T>(properties);
  const names = new Set(Object.keys(properties));
  const known = names.size === 0 ? is("absent", () => false) : oneOf(...names);
  return (value, path) => {
    const mismatch = values(value, path);
    if (mismatch !== undefined || !isObject(value)) return mismatch;
    // This runs for every call with options, so it avoids the array that `Object.keys` allocates.
    for (const key in value) {
      if (names.has(key) || !Object.hasOwn(value, key)) continue;
      const unknown = known(key, path);
      return unknown && { ...unknown, isName: true };
    }
    return undefined;
  };
}

/** An object without other properties than these. The caller checks their values. */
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

/** Describes a value briefly. Omits the contents of objects, which may be large or secret. */
function describeValue(value: unknown): string {
  if (typeof value === "string") {
    // A URL in the wrong place may contain a password or a token.
    if (value.includes("@") && value.includes(":")) return "a string that may contain a login";
    return value.length > 40 ? `a string of ${value.length} characters` : JSON.stringify(value);
  }
  if (typeof value === "function") {
    return value.constructor.name.startsWith("Async") ? "an async function" : "a function";
  }
  if (!isObject(value)) return String(value);
  if (Array.isArray(value)) return `an array of ${value.length}`;
  const name: unknown = value.constructor?.name;
  return typeof name === "string" && name !== "Object" ? `an object of type ${name}` : "an object";
}

/**
 * The name of a cluster or a node. With a name that no message can carry, a node would start, and
 * then drop every message to its peers.
 */
export const id: Schema = (value, path) => {
  if (isId(value)) return undefined;
  return text(value, path) ?? { path, expected: idRule, value };
};
