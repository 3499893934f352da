// Helpers for the JSON values in a history, which are compared structurally.

/** A JSON value, used for operation inputs and results. */
export type Json =
  null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/**
 * Serializes a value so that two values produce the same string if and only if they're deeply
 * equal. Property names are sorted, and `-0` is treated as `0`.
 */
export function canonicalText(value: Json | undefined): string {
  if (value === undefined) return "undefined";
  if (isList(value)) return `[${value.map(canonicalText).join(",")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const names = Object.keys(value).toSorted();
  const properties = names.map((name) => `${JSON.stringify(name)}:${canonicalText(value[name])}`);
  return `{${properties.join(",")}}`;
}

/**
 * Returns true if arrays and objects are nested no more than `depth` levels deep, so that it's safe
 * to recurse into the value.
 */
export function isNestedAtMost(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return true;
  return depth > 0 && Object.values(value).every((each) => isNestedAtMost(each, depth - 1));
}

/**
 * Returns true if every number in the value is within ±2^53. Larger numbers are rounded during
 * parsing, which could make two different numbers compare as equal.
 */
export function hasExactNumbers(value: unknown): boolean {
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  return typeof value !== "object" || value === null || Object.values(value).every(hasExactNumbers);
}

/**
 * Narrows a JSON value to an array. This is needed because `Array.isArray` doesn't narrow readonly
 * arrays.
 */
export function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}
