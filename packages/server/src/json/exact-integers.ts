// Finds integers in JSON that JavaScript would round. The owner of a lock, for example, is often a
// 64-bit number, and two rounded owners could be equal.

type InexactInteger = {
  /** In UTF-16 code units, from 0. */
  readonly position: number;
  /** Names the integer, its rounded value and the remedy. */
  readonly message: string;
};

/** Shorter integers are exact. */
const longInteger = /\d{16}/;
/** Strings are matched only to skip them. The digits of a fraction or an exponent do not match. */
const stringOrLongInteger = /"(?:[^"\\]+|\\.)*"|(?<![\w.+-])-?\d{16,}(?![\d.eE])/g;

/**
 * Returns the first integer in valid JSON that would not be returned as it is written. Numbers with
 * a fraction or an exponent are written as floating-point numbers, so they are always accepted.
 */
export function findInexactInteger(json: string): InexactInteger | undefined {
  if (!longInteger.test(json)) return undefined;
  for (const { 0: source, index: position } of json.matchAll(stringOrLongInteger)) {
    const becomes = Number(source);
    if (source.startsWith('"') || String(becomes) === source) continue;
    const message =
      `The integer ${source} at position ${position} would be stored as ${becomes}. ` +
      "Write it as a string.";
    return { position, message };
  }
  return undefined;
}
