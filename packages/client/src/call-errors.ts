// The errors with which the client itself ends a call. `ERRORS.md` describes their codes.

import { type Outcome, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { maxContentBytes } from "./protocol/frames.ts";

/** Returns the error for a caller that starts calls faster than they end. */
export function tooManyCalls(message: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message,
    hint: "await some calls before you begin more",
  });
}

export function tooLarge(callName: string, sizeBytes: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `${callName} has ${sizeBytes} bytes, the limit is ${maxContentBytes}`,
    hint: "nothing was sent; use a smaller input",
  });
}

export function unreadableResponse(endpoint: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_RESPONSE_INVALID",
    message: `the response of ${endpoint} cannot be read`,
    hint: "use a client and nodes of compatible versions",
    outcome: "unknown",
    cause,
  });
}

export function missingClusterId(endpoint: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_RESPONSE_INVALID",
    message: `the response of ${endpoint} does not contain the id of its cluster`,
    hint: "let proxies pass the header Raft-Cluster-Id of requests and responses",
    retryable: false,
    outcome: "none",
  });
}

/**
 * Returns the error with the outcome of the whole call. Its own outcome covers only one attempt, or
 * a prerequisite of the call.
 */
export function withOutcome(cause: QuorateError, outcome: Outcome): QuorateError {
  if (cause.outcome === outcome) return cause;
  const doubt = "; an earlier attempt of the same call may have taken effect";
  const message = outcome === "none" ? cause.message : cause.message + doubt;
  return copyError(cause, { message, outcome, cause });
}
