// Reads and checks whole numbers, the most common kind of option.

import { check, checkArgument, string, wholeNumber } from "./schema.ts";

/**
 * Returns a function that reads the whole-number options of a group one at a time, so that the
 * bounds of an option can depend on other options.
 *
 * The minimum is 1 unless `bounds` are given. A default below the minimum is raised to the minimum.
 * A given value outside the bounds throws `QUORATE_OPTIONS_INVALID`.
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

/** Returns true for a safe integer that is 0 or more. */
export function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
