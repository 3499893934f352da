// Errors that the client raises itself, as opposed to those it receives from a node. The codes are
// documented in `ERRORS.md`.

import { type Outcome, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { maxContentBytes } from "./protocol/frames.ts";

/**
 * Returns the backpressure error for an application that starts calls faster than they complete.
 */
export function tooManyCalls(message: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message,
    hint: "wait for some calls to finish before starting more",
  });
}

export function tooLarge(callName: string, sizeBytes: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_TOO_LARGE",
    message: `${callName} is ${sizeBytes} bytes, which exceeds the limit of ${maxContentBytes} bytes`,
    hint: "nothing was sent; use a smaller input",
  });
}

export function unreadableResponse(endpoint: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_RESPONSE_INVALID",
    message: `couldn't decode the response from ${endpoint}`,
    hint: "check that the client and the nodes are running compatible versions",
    outcome: "unknown",
    cause,
  });
}

export function missingClusterId(endpoint: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_RESPONSE_INVALID",
    message: `the response from ${endpoint} doesn't include a cluster ID`,
    hint:
      "configure your proxies to forward the `Raft-Cluster-Id` header in both requests and " +
      "responses",
    retryable: false,
    outcome: "none",
  });
}

/**
 * Returns `cause` with its outcome replaced by the outcome of the call as a whole. The original
 * outcome only describes a single attempt or a prerequisite request, so it can't account for
 * earlier attempts.
 */
export function withOutcome(cause: QuorateError, outcome: Outcome): QuorateError {
  if (cause.outcome === outcome) return cause;
  const doubt = "; an earlier attempt at this call may have taken effect";
  const message = outcome === "none" ? cause.message : cause.message + doubt;
  return copyError(cause, { message, outcome, cause });
}

/**
 * Makes an error from the leader's advertised address retryable, because a follower may still be
 * able to forward the call.
 */
export function notTheLeader(endpoint: string, cause: QuorateError): QuorateError {
  const message = `couldn't use the leader's advertised address ${endpoint}: ${cause.message}`;
  return new QuorateError({ code: "QUORATE_UNREACHABLE", message, retryable: true, cause });
}
