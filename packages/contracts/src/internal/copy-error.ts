// Helpers for copying an error, either to change some of its fields or to send it to another thread
// or node. Copying by hand makes it easy to drop a field, which could lead a caller to retry a
// write when that isn't safe.

import { type ErrorFields, isAnyQuorateError, QuorateError, reasonOf } from "../errors.ts";

/**
 * An error's fields as plain data, without the cause. Pass them to `new QuorateError` to recreate
 * the error.
 */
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

/**
 * Copies an error, overriding some of its fields. The reason is preserved even if `details` is
 * replaced.
 */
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

/**
 * Changes an error's outcome to `unknown`. Use this when one step of an operation fails after
 * earlier steps may have taken effect.
 */
export function afterPossibleEffect(error: unknown): unknown {
  return isAnyQuorateError(error) ? copyError(error, { outcome: "unknown" }) : error;
}
