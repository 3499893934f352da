// Classifies the errors in error-catalogue.ts by how a caller should react to them.
//
// Don't retry a call just because its error has `outcome: "unknown"`. That value only means that
// the call may have taken effect. It doesn't mean that the failure is temporary, and permanent
// errors such as `QUORATE_LOG_CORRUPT` have the same outcome.

import { isQuorateError } from "./errors.ts";

/**
 * These errors mean that the cluster has forgotten a call's result. They aren't marked as
 * `retryable`, because a retry could apply the call twice. However, an idempotent call can safely
 * be made again.
 */
const LOST_RESULT_CODES = ["QUORATE_SESSION_UNKNOWN", "QUORATE_RESULT_DISCARDED"];
const LEADER_CHANGE_CODES = ["QUORATE_NO_LEADER", "QUORATE_NOT_LEADER", "QUORATE_PROPOSAL_DROPPED"];
const OVERLOAD_CODES = ["QUORATE_BUSY", "QUORATE_RATE_LIMITED", "QUORATE_STORAGE_FULL"];

/**
 * Returns true if retrying the call could succeed. Only use this for idempotent calls, because the
 * failed attempt may have taken effect.
 *
 * `QUORATE_CLOSED` can be temporary, since another node may be able to take the call. If you retry
 * in a loop, make sure that the loop also ends when your own node or client is closed.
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
