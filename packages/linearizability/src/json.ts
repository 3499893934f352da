// The values of histories: JSON, compared by content.

/** A JSON value, as inputs and results of operations carry it. */
export type Json =
  | null
  | boolean
  | number
  | string
  | readonly Json[]
  | { readonly [name: string]: Json };

/**
 * Returns a string that is the same for two values if and only if they are deeply equal. Property
 * names are sorted, and `-0` equals `0`.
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
 * Whether lists and objects are nested at most `depth` deep, so that recursion over them is safe.
 */
export function isNestedAtMost(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return true;
  return depth > 0 && Object.values(value).every((each) => isNestedAtMost(each, depth - 1));
}

/**
 * Returns whether all numbers are within ±2^53. Larger numbers are rounded when they are parsed, so
 * two different numbers could compare as equal.
 */
export function hasExactNumbers(value: unknown): boolean {
  if (typeof value === "number") return Math.abs(value) <= Number.MAX_SAFE_INTEGER;
  return typeof value !== "object" || value === null || Object.values(value).every(hasExactNumbers);
}

/** Narrows a JSON value to an array. `Array.isArray` does not narrow read-only arrays. */
export function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}
