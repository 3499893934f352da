// Helpers for reading and validating integer options, which are the most common kind.

import { check, checkArgument, string, wholeNumber } from "./schema.ts";

/**
 * Returns a function that reads integer options from a group. Options are read one at a time so
 * that the bounds for one can depend on the value of another.
 *
 * Without `bounds`, the minimum is 1. A default that's below the minimum is raised to it, but an
 * explicit value that's out of bounds throws `QUORATE_OPTIONS_INVALID`.
 */
export function wholeNumbersOf<Name extends string>(
  group: string,
  given: { readonly [Key in Name]?: number } | undefined,
  hint: string,
): (name: Name, byDefault: number, bounds?: Parameters<typeof wholeNumber>[0]) => number {
  checkArgument(string, "group", group);
  return (name, byDefault, bounds = { from: 1 }) => {
    const value = given?.[name] ?? Math.max(byDefault, bounds.from);
    check(wholeNumber(bounds), { name: `${group}.${name}`, value, hint });
    return value;
  };
}

/** Returns true if `value` is a non-negative safe integer. */
export function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
