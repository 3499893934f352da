// Checks whole numbers, the most common kind of option, without a shape.

import { check, wholeNumber } from "./shape.ts";

export type WholeNumberOption = {
  /** Its full name, for example `limits.maxMessageBytes`. The last word is the unit. */
  readonly option: string;
  readonly value: number;
  /** The minimum, inclusive. */
  readonly from: number;
  /** The maximum, inclusive. Default 2^53 - 1. */
  readonly to?: number;
  /** The remedy, for example where the option is documented or which value to pass instead. */
  readonly hint: string;
};

/** @throws QuorateError `QUORATE_OPTIONS_INVALID` if the value is not a whole number within its bounds. */
export function checkWholeNumber({ option, value, hint, ...bounds }: WholeNumberOption): void {
  check(wholeNumber(bounds), { name: option, value, hint });
}

/**
 * Returns a function that reads one whole number of a group of options, for bounds that depend on other options. It raises a
 * default to the minimum, which is 1 unless given, and throws as `checkWholeNumber`.
 */
export function wholeNumbersOf<Name extends string>(
  group: string,
  given: { readonly [Key in Name]?: number } | undefined,
  hint: string,
): (name: Name, byDefault: number, bounds?: Pick<WholeNumberOption, "from" | "to">) => number {
  return (name, byDefault, bounds = { from: 1 }) => {
    const value = given?.[name] ?? Math.max(byDefault, bounds.from);
    checkWholeNumber({ option: `${group}.${name}`, value, hint, ...bounds });
    return value;
  };
}

/** Returns whether a number is a safe integer and not negative. */
export function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
