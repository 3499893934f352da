// Rejects wrong arguments of callers without a type checker, with the code that all packages of Quorate use.

/** Throws `QUORATE_ARGUMENT_INVALID` with the rule as its message, unless the argument keeps the rule. */
export function checkArgument(isValid: boolean, rule: string): void {
  if (!isValid)
    throw Object.assign(new Error(rule), { code: "QUORATE_ARGUMENT_INVALID", outcome: "none" });
}

export function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null;
}
