// The errors with which the client itself ends a call. `ERRORS.md` describes their codes.

import { isQuorateError, QuorateError } from "@quorate/contracts";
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

export function unreadableAnswer(endpoint: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message: `the answer of ${endpoint} cannot be read`,
    hint: "use a client and servers of compatible versions",
    outcome: "unknown",
    cause,
  });
}

export function missingClusterId(endpoint: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_ANSWER_INVALID",
    message: `the answer of ${endpoint} does not contain the id of its cluster`,
    hint: "let proxies pass the header Raft-Cluster-Id of requests and responses",
    retryable: false,
    outcome: "none",
  });
}

/**
 * Returns the error with `outcome: "unknown"`. A node's `"none"` covers only its own attempt, and
 * another attempt of the same call may have taken effect.
 */
export function withUnknownOutcome(cause: QuorateError): QuorateError {
  if (cause.outcome === "unknown") return cause;
  const { code, hint, details } = cause;
  const message = `${cause.message}; an earlier attempt of the same call may have taken effect`;
  return new QuorateError({ code, message, hint, outcome: "unknown", details, cause });
}

/**
 * Returns the error for a call that was never sent. The cause may be the error of a prerequisite,
 * whose outcome says nothing about this call.
 */
export function asNeverSent(cause: unknown): unknown {
  return isQuorateError(cause) && cause.outcome !== "none" ? withOutcomeNone(cause) : cause;
}

export function withOutcomeNone(cause: QuorateError): QuorateError {
  const { code, message, hint, retryable, details } = cause;
  return new QuorateError({ code, message, hint, retryable, outcome: "none", details, cause });
}
