// Groups the errors in error-catalogue.ts by how a caller should react to them.
//
// An `unknown` outcome is never a reason to retry. It's also the default for permanent errors such
// as `QUORATE_LOG_CORRUPT`, and only says that the call may have taken effect.

import { isQuorateError } from "./errors.ts";

/**
 * The cluster no longer knows the call's result. These errors aren't `retryable`, because a new
 * call could take effect a second time, but nothing stops that call from succeeding.
 */
const LOST_RESULT_CODES = ["QUORATE_SESSION_UNKNOWN", "QUORATE_RESULT_DISCARDED"];
const LEADER_CHANGE_CODES = ["QUORATE_NO_LEADER", "QUORATE_NOT_LEADER", "QUORATE_PROPOSAL_DROPPED"];
const OVERLOAD_CODES = ["QUORATE_BUSY", "QUORATE_RATE_LIMITED", "QUORATE_STORAGE_FULL"];

/**
 * Returns true if making the call again could succeed. The failed call may have taken effect, so
 * only use this for idempotent calls.
 *
 * A node that's shutting down marks `QUORATE_CLOSED` as retryable, because another node can take
 * the call. A retry loop must therefore also end when its own node or client has stopped.
 */
export function isTemporary(error: unknown): boolean {
  return isQuorateError(error) && (error.retryable || LOST_RESULT_CODES.includes(error.code));
}

/** Returns true if a call failed because of a leader change, and certainly had no effect. */
export function isLeaderChange(error: unknown): boolean {
  if (!isQuorateError(error)) return false;
  return error.outcome === "none" && LEADER_CHANGE_CODES.includes(error.code);
}

/** Returns true if a node is asking its callers to back off. */
export function isOverload(error: unknown): boolean {
  return isQuorateError(error) && OVERLOAD_CODES.includes(error.code);
}
