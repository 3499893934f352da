// Helpers for reporting an invalid option or scenario.

/** Creates a `RangeError` with the code `QUORATE_OPTIONS_INVALID`. */
export function optionError(message: string, cause?: unknown): RangeError {
  const error = new RangeError(message, cause === undefined ? undefined : { cause });
  return Object.assign(error, { code: "QUORATE_OPTIONS_INVALID", outcome: "none" });
}

/** Throws `QUORATE_OPTIONS_INVALID` unless `value` is between `min` and `max`, inclusive. */
export function checkOption(
  name: string,
  value: number,
  [min, max]: readonly [number, number],
): void {
  if (!(value >= min && value <= max)) {
    throw optionError(`\`${name}\` must be a number from ${min} to ${max}, but got ${value}`);
  }
}
