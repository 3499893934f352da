// Reads and checks whole numbers, the most common kind of option.

import { check, wholeNumber } from "./shape.ts";

/**
 * Returns a function that reads one whole number of a group of options, for bounds that depend on other options. It raises a
 * default to the minimum, which is 1 unless given, and throws `QUORATE_OPTIONS_INVALID` for a number out of bounds.
 */
export function wholeNumbersOf<Name extends string>(
  group: string,
  given: { readonly [Key in Name]?: number } | undefined,
  hint: string,
): (name: Name, byDefault: number, bounds?: Parameters<typeof wholeNumber>[0]) => number {
  return (name, byDefault, bounds = { from: 1 }) => {
    const value = given?.[name] ?? Math.max(byDefault, bounds.from);
    check(wholeNumber(bounds), { name: `${group}.${name}`, value, hint });
    return value;
  };
}

/** Returns whether a number is a safe integer and not negative. */
export function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
