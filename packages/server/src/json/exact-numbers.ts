// Detects JSON numbers that JavaScript would round. For example, lock owners are often 64-bit
// integers and amounts are often long decimals, and rounding could make two of them compare equal.

type InexactNumber = {
  /** The zero-based offset, in UTF-16 code units. */
  readonly position: number;
  /** An error message that gives the number, its rounded value and the fix. */
  readonly message: string;
};

/** A number's magnitude as `digits` × 10^`exponent`, without leading or trailing zeros. */
type Decimal = { readonly digits: string; readonly exponent: number };

/** Many languages print doubles with 17 digits, so that 0.1 arrives as 0.10000000000000001. */
const MAX_FRACTION_DIGITS = 17;
const MAX_QUOTED_LENGTH = 64;

/** A number with up to 15 digits and a two-digit exponent always survives a round trip. */
const longDigits = /\d[\d.]{15}|\d[eE][+-]?\d{3}/;
/** Matches the numbers that might not, and also strings, so that their digits can be skipped. */
const stringOrLongNumber =
  /"(?:[^"\\]+|\\.)*"|(?<![\w.+-])-?(?:[\d.]{16,}(?:[eE][+-]?\d+)?|[\d.]+[eE][+-]?\d{3,})/g;

/**
 * Returns the first number in a valid JSON document whose decimal value changes when it's parsed
 * and printed again. Fractions with up to 17 significant digits are accepted, unless they become 0.
 *
 * Set `allowsInfinity` to accept numbers such as `1e999`, if the caller deals with them itself.
 */
export function findInexactNumber(
  json: string,
  options?: { readonly allowsInfinity?: boolean },
): InexactNumber | undefined {
  if (!longDigits.test(json)) return undefined;
  for (const { 0: source, index: position } of json.matchAll(stringOrLongNumber)) {
    if (source.startsWith('"')) continue;
    const becomes = Number(source);
    if (Number.isFinite(becomes) ? isPreserved(source, becomes) : options?.allowsInfinity) continue;
    const quoted =
      source.length > MAX_QUOTED_LENGTH ? `${source.slice(0, MAX_QUOTED_LENGTH)}…` : source;
    const message =
      `The number ${quoted} at position ${position} would be stored as ${becomes}. Pass it as ` +
      "a string instead.";
    return { position, message };
  }
  return undefined;
}

function isPreserved(source: string, parsed: number): boolean {
  const printed = String(parsed);
  if (printed === source) return true;
  const before = decimalOf(source);
  const isShortFraction = before.exponent < 0 && before.digits.length <= MAX_FRACTION_DIGITS;
  if (isShortFraction) return parsed !== 0;
  const after = decimalOf(printed);
  return before.digits === after.digits && before.exponent === after.exponent;
}

function decimalOf(number: string): Decimal {
  const [mantissa = "", power = "0"] = number.split(/e/i);
  const [whole = "", fraction = ""] = mantissa.split(".");
  const significant = /[1-9](?:\d*[1-9])?/.exec(whole + fraction);
  if (significant === null) return { digits: "", exponent: 0 };
  const [digits] = significant;
  return { digits, exponent: Number(power) + whole.length - significant.index - digits.length };
}
