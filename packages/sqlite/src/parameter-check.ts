// Rejects statements whose values don't match their parameters. SQLite silently binds NULL to any
// parameter that has no value, so without this check a typo could erase a column.

import { QuorateError } from "@quorate/contracts";
import { tokensOf } from "./sql/tokens.ts";

type Parameters = {
  /**
   * Every parameter, as returned by `parameterNamesOf`. Following SQLite's numbering, a statement
   * that only uses `?3` has three parameters.
   */
  readonly all: readonly (string | null)[];
  /**
   * The parameter names, with their prefixes. Numbered parameters like `?3` are included, but a
   * plain `?` isn't.
   */
  readonly names: readonly string[];
};

/** SQLite's own limit. It rejects statements with a higher parameter number, such as `?40000`. */
const MAX_PARAMETERS = 32_766;
const MAX_CACHED_STATEMENTS = 500;
const MAX_CACHED_SQL_LENGTH = 20_000;
const cache = new Map<string, Parameters>();

const MISSING_HINT = "pass a value for every parameter, using `null` for NULL";
const SURPLUS_HINT =
  "placeholders inside quotes or comments aren't parameters; pass the whole string as one " +
  "value, or concatenate it in SQL, as in `like '%' || ? || '%'`";

/**
 * Throws `QUORATE_ARGUMENT_INVALID` unless the statement takes exactly `valueCount` positional
 * values.
 */
export function checkValueCount(sql: string, valueCount: number): void {
  const { all, names } = parametersOf(sql);
  const name = names.find((each) => !each.startsWith("?"));
  if (name !== undefined) {
    throw invalid(
      `missing value for parameter "${name}"`,
      "pass the values for named parameters in an object",
    );
  }
  const count = all.length;
  if (valueCount === count) return;
  const message = `the statement has ${counted(count, "parameter")}`;
  const hint = valueCount < count ? MISSING_HINT : SURPLUS_HINT;
  throw invalid(`${message} but was given ${counted(valueCount, "value")}`, hint);
}

/**
 * Throws `QUORATE_ARGUMENT_INVALID` unless the keys of `values` exactly match the statement's
 * parameters.
 */
export function checkValueNames(sql: string, values: object): void {
  const { all, names } = parametersOf(sql);
  if (names.length < all.length) {
    throw invalid(
      'missing value for a positional parameter ("?")',
      "pass the values in an array, or name every parameter",
    );
  }
  const hasValue = (name: string) =>
    Object.hasOwn(values, name) || Object.hasOwn(values, name.slice(1));
  const missing = names.find((name) => !hasValue(name));
  if (missing !== undefined) throw noValue(missing);
  const known = new Set(names.flatMap((name) => [name, name.slice(1)]));
  const surplus = Object.keys(values).find((key) => !known.has(key));
  if (surplus !== undefined) {
    throw invalid(`the statement has no parameter named "${surplus}"`, SURPLUS_HINT);
  }
}

/** Returns the error for an unbound parameter. `name` is null or undefined for a plain `?`. */
export function noValue(name: string | null | undefined): QuorateError {
  return invalid(`missing value for parameter "${name ?? "?"}"`, MISSING_HINT);
}

export function parametersOf(sql: string): Parameters {
  const cached = cache.get(sql);
  if (cached !== undefined) return cached;
  const all = /[?:@$]/.test(sql) ? parameterNamesOf(sql) : [];
  const parameters = { all, names: all.filter((name) => name !== null) };
  if (cache.size >= MAX_CACHED_STATEMENTS) cache.clear();
  if (sql.length <= MAX_CACHED_SQL_LENGTH) cache.set(sql, parameters);
  return parameters;
}

/** Returns the name of each parameter with its prefix, or null for a plain `?`. */
export function parameterNamesOf(sql: string): (string | null)[] {
  const names: (string | null)[] = [];
  const known = new Set<string>();
  for (const { text, index } of tokensOf(sql)) {
    if (text === "?") names.push(null);
    if (!/^[?:@$]./.test(text)) continue;
    // Take the name from the original SQL, because parameter names are case-sensitive.
    const name = sql.slice(index, index + text.length);
    if (known.has(name)) continue;
    known.add(name);
    const number = name.startsWith("?") ? Number(name.slice(1)) : names.length + 1;
    while (names.length < Math.min(number, MAX_PARAMETERS)) names.push(null);
    if (names[number - 1] === null) names[number - 1] = name;
  }
  return names;
}

function counted(count: number, noun: string): string {
  return count === 1 ? `1 ${noun}` : `${count} ${noun}s`;
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_ARGUMENT_INVALID", message, hint });
}

/** Unlike `Array.isArray`, this narrows a union that includes a readonly array. */
export function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}
