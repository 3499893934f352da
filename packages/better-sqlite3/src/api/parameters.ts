// Binds a statement's arguments to its parameters. The rules and error messages match
// better-sqlite3 exactly, because applications depend on both.

import { isAnyArrayBuffer } from "node:util/types";
import type { Value } from "@quorate/sqlite/internal";
import { toValue } from "@quorate/sqlite/values/internal";

/**
 * Returns one value per parameter. `names` holds each parameter's name, including its prefix, or
 * null for a plain `?`.
 */
export function bindValues(names: readonly (string | null)[], args: readonly unknown[]): Value[] {
  const values: Value[] = names.map(() => null);
  const hasNames = names.some((name) => name !== null);
  let nextPlain = names.indexOf(null);
  let hasObject = false;

  const bindPlain = (arg: unknown): void => {
    const value = checkedValue(arg);
    if (nextPlain === -1) throw new RangeError("Too many parameter values were provided");
    values[nextPlain] = value;
    nextPlain = names.indexOf(null, nextPlain + 1);
  };
  const bindNamed = (object: object): void => {
    if (hasObject) {
      throw new TypeError("You cannot specify named parameters in two different objects");
    }
    hasObject = true;
    for (const [at, name] of names.entries()) {
      if (name !== null) values[at] = checkedValue(lookUp(object, name.slice(1)));
    }
  };

  for (const arg of args) {
    const isObject = typeof arg === "object" && arg !== null && !ArrayBuffer.isView(arg);
    if (Array.isArray(arg)) {
      for (const item of arg) bindPlain(item);
    } else if (isObject && isPlain(arg)) {
      bindNamed(arg);
    } else if (isObject && hasNames) {
      throw new TypeError("Named parameters can only be passed within plain objects");
    } else {
      bindPlain(arg);
    }
  }
  if (hasNames && !hasObject) throw new TypeError("Missing named parameters");
  if (nextPlain !== -1) throw new RangeError("Too few parameter values were provided");
  return values;
}

/**
 * Converts an argument to a SQLite value. Returns undefined if better-sqlite3 would reject its
 * type.
 */
export function toDriverValue(arg: unknown): Value | undefined {
  if (arg === undefined || Number.isNaN(arg)) return null;
  if (typeof arg === "boolean" || isAnyArrayBuffer(arg)) return undefined;
  const value = toValue(arg);
  if (value !== undefined || typeof arg !== "bigint") return value;
  throw new RangeError("The bound string, buffer, or bigint is too big");
}

function checkedValue(arg: unknown): Value {
  const value = toDriverValue(arg);
  if (value !== undefined) return value;
  throw new TypeError("SQLite3 can only bind numbers, strings, bigints, buffers, and null");
}

function lookUp(object: object, key: string): unknown {
  if (!Object.hasOwn(object, key)) throw new RangeError(`Missing named parameter "${key}"`);
  return Reflect.get(object, key);
}

/** Returns true for a plain object, even one from another realm such as a Jest sandbox. */
function isPlain(object: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(object);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}
