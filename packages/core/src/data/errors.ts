// The two errors that the core throws: for invalid options, and for a violated invariant.
// Input from peers never throws.

/** An option, an argument or the restored state is invalid. `hint` names the remedy. */
export class RaftOptionsError extends Error {
  readonly code: "QUORATE_OPTIONS_INVALID" | "QUORATE_LOG_CORRUPT";
  readonly hint: string;
  readonly details: { readonly reason?: string };
  readonly outcome = "none";

  constructor(
    code: RaftOptionsError["code"],
    message: string,
    hint: string,
    details: RaftOptionsError["details"] = {},
  ) {
    super(message);
    this.name = "RaftOptionsError";
    this.code = code;
    this.hint = hint;
    this.details = details;
  }
}

/** Returns the error for an invalid option or argument. */
export function invalid(message: string, hint: string): RaftOptionsError {
  return new RaftOptionsError("QUORATE_OPTIONS_INVALID", message, hint);
}

/**
 * An invariant of Raft is violated on this server. The node must stop, because continuing could
 * lose committed data.
 */
export class InvariantViolation extends Error {
  readonly code = "QUORATE_INVARIANT_VIOLATED";

  constructor(message: string) {
    super(message);
    this.name = "InvariantViolation";
  }
}

/** Throws an {@link InvariantViolation} with the message `details()` unless `condition` holds. */
export function assert(condition: boolean, details: () => string): asserts condition {
  if (!condition) throw new InvariantViolation(details());
}

/** Returns the value, or throws an {@link InvariantViolation} that names `what` as missing. */
export function required<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new InvariantViolation(`${what} is missing`);
  return value;
}
