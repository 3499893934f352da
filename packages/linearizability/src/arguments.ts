// Argument validation for public functions. The error uses the same code as the other Quorate
// packages, but is defined here so that this package doesn't need any dependencies.

/** Throws `QUORATE_ARGUMENT_INVALID` with `rule` as the message if `isValid` is false. */
export function checkArgument(isValid: boolean, rule: string): void {
  if (!isValid) {
    throw Object.assign(new Error(rule), { code: "QUORATE_ARGUMENT_INVALID", outcome: "none" });
  }
}

export function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null;
}
