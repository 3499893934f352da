// Copies an error: with other fields, or as data for another thread or node. A copy that lists the
// fields by hand can lose one, and then a caller retries a write that it must not retry.

import { type ErrorFields, QuorateError, reasonOf } from "../errors.ts";

/** The fields of an error without its cause. `new QuorateError` turns them into an error again. */
export type ErrorData = Pick<
  QuorateError,
  "code" | "message" | "hint" | "retryable" | "outcome" | "details"
>;

export function fieldsOf({
  code,
  message,
  hint,
  retryable,
  outcome,
  details,
}: ErrorData): ErrorData {
  return { code, message, hint, retryable, outcome, details };
}

/** Returns a copy with some fields replaced. It keeps the reason, even if it gets other details. */
export function copyError(
  error: QuorateError,
  changes: Partial<Omit<ErrorFields, "code" | "reason">>,
): QuorateError {
  return new QuorateError({
    ...fieldsOf(error),
    reason: reasonOf(error),
    cause: error.cause,
    ...changes,
  });
}

/** Returns the error of a step for an operation whose earlier steps may have taken effect. */
export function afterPossibleEffect(error: unknown): unknown {
  return error instanceof QuorateError ? copyError(error, { outcome: "unknown" }) : error;
}
