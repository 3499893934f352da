// An error describes one step of an operation, but its outcome must hold for the whole operation.

import { QuorateError } from "../errors.ts";

/** Returns the error of a step for an operation whose earlier steps may have taken effect. */
export function afterPossibleEffect(error: unknown): unknown {
  if (!(error instanceof QuorateError)) return error;
  const { code, message, hint, retryable, details, cause } = error;
  return new QuorateError({ code, message, hint, retryable, outcome: "unknown", details, cause });
}
