// The error for an option, a scenario or a link that cannot be simulated. It is no `QuorateError`, so that the page of the
// playground does not load the catalogue of errors.

/** Returns a `RangeError` with the code `QUORATE_OPTIONS_INVALID`. */
export function invalidOption(message: string, cause?: unknown): RangeError {
  const error = new RangeError(message, cause === undefined ? undefined : { cause });
  return Object.assign(error, { code: "QUORATE_OPTIONS_INVALID", outcome: "none" });
}

/** Throws that error unless a number is within the bounds, both inclusive. */
export function checkOption(
  name: string,
  value: number,
  [min, max]: readonly [number, number],
): void {
  if (!(value >= min && value <= max))
    throw invalidOption(`${name} is ${value}: give a number from ${min} to ${max}`);
}
