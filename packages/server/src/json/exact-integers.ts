// Detects JSON integers that JavaScript would round. For example, lock owners are often 64-bit
// numbers, and rounding could make two different owners compare equal.

type InexactInteger = {
  /** The zero-based offset, in UTF-16 code units. */
  readonly position: number;
  /** An error message that gives the integer, its rounded value and the fix. */
  readonly message: string;
};

/** Integers with fewer than 16 digits can always be represented exactly. */
const longInteger = /\d{16}/;
/**
 * Matches long integers, but not the digits of a fraction or exponent. It also matches strings, so
 * that digits inside them can be skipped.
 */
const stringOrLongInteger = /"(?:[^"\\]+|\\.)*"|(?<![\w.+-])-?\d{16,}(?![\d.eE])/g;

/**
 * Returns the first integer in a valid JSON document that wouldn't survive a round trip unchanged.
 * Numbers with a fraction or exponent are clearly meant as floating point, so they're always
 * accepted.
 */
export function findInexactInteger(json: string): InexactInteger | undefined {
  if (!longInteger.test(json)) return undefined;
  for (const { 0: source, index: position } of json.matchAll(stringOrLongInteger)) {
    const becomes = Number(source);
    if (source.startsWith('"') || String(becomes) === source) continue;
    const message =
      `The integer ${source} at position ${position} would be stored as ${becomes}. Pass it as ` +
      "a string instead.";
    return { position, message };
  }
  return undefined;
}
