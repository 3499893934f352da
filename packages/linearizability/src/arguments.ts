// Checks the arguments of public functions. The error has the same code as in the other Quorate
// packages, but is defined here because this package has no dependencies.

/** Throws `QUORATE_ARGUMENT_INVALID` with `rule` as its message, unless `isValid` is true. */
export function checkArgument(isValid: boolean, rule: string): void {
  if (!isValid) {
    throw Object.assign(new Error(rule), { code: "QUORATE_ARGUMENT_INVALID", outcome: "none" });
  }
}

export function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null;
}
