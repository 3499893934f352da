// The core only throws two kinds of error: one for invalid options and one for violated invariants.
// Invalid messages from peers are ignored rather than causing an exception.

/** Thrown when an option, argument or restored state is invalid. `hint` explains how to fix it. */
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

/** Creates the error for an invalid option or argument. */
export function invalid(message: string, hint: string): RaftOptionsError {
  return new RaftOptionsError("QUORATE_OPTIONS_INVALID", message, hint);
}

/**
 * Thrown when one of Raft's invariants is violated on this server. The node must stop, because
 * continuing could lose committed data.
 */
export class InvariantViolation extends Error {
  readonly code = "QUORATE_INVARIANT_VIOLATED";

  constructor(message: string) {
    super(message);
    this.name = "InvariantViolation";
  }
}

/**
 * Throws an {@link InvariantViolation} with the message from `details()` if `condition` is false.
 */
export function assert(condition: boolean, details: () => string): asserts condition {
  if (!condition) throw new InvariantViolation(details());
}

/** Returns `value`, or throws an {@link InvariantViolation} saying that `what` is missing. */
export function required<T>(value: T | undefined, what: string): T {
  if (value === undefined) throw new InvariantViolation(`${what} is missing`);
  return value;
}
