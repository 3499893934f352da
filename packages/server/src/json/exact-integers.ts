// Finds integers that change when JavaScript reads them. Owners of locks are often 64-bit numbers: rounded, two of them look alike.

import { requestError } from "../http/responses/problem.ts";

/** An integer, where it begins (in UTF-16 code units, from 0), and the number that it would become. */
export type InexactInteger = {
  readonly source: string;
  readonly position: number;
  readonly becomes: number;
};

/** Shorter integers are exact. */
const longInteger = /\d{16}/;
/** Strings are matched to be skipped. Digits of a fraction or beside an exponent are no integer. */
const stringOrLongInteger = /"(?:[^"\\]+|\\.)*"|(?<![\w.+-])-?\d{16,}(?![\d.eE])/g;

/**
 * The first integer in a valid JSON text that would not come back as it is written. Numbers with a fraction or an exponent are
 * floating-point numbers by their notation, and always accepted.
 */
export function findInexactInteger(json: string): InexactInteger | undefined {
  if (!longInteger.test(json)) return undefined;
  for (const { 0: source, index: position } of json.matchAll(stringOrLongInteger)) {
    const becomes = Number(source);
    if (!source.startsWith('"') && String(becomes) !== source) return { source, position, becomes };
  }
  return undefined;
}

/** Throws `QUORATE_REQUEST_INVALID` with the position of the first integer that would be changed. */
export function refuseInexactIntegers(json: string): void {
  const found = findInexactInteger(json);
  if (found === undefined) return;
  throw requestError("QUORATE_REQUEST_INVALID", describeInexact(found), {
    position: found.position,
  });
}

/** The integer, how it would change, and the remedy. */
export function describeInexact(integer: InexactInteger): string {
  const { source, position, becomes } = integer;
  return `The integer ${source} at position ${position} would be stored as ${becomes}. Write it as a string.`;
}
