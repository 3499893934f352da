// Adds a lasting cause to the error of a call. The part that rejects a call sees only a symptom,
// such as a missing leader or a deadline, and advises a retry that cannot succeed.

import { isQuorateError, type QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import type { NodeStatus } from "../api.ts";

type Node = { currentStatus(): NodeStatus };

const TIMEOUTS = ["QUORATE_PROPOSAL_TIMEOUT", "QUORATE_READ_TIMEOUT", "QUORATE_MEMBER_BEHIND"];
const SYMPTOMS_OF_REMOVAL = [...TIMEOUTS, "QUORATE_NO_LEADER", "QUORATE_STALE_TOO_OLD"];
/** Under load some `apply` is always in progress, so a short one explains no timeout. */
const LONG_APPLY_MS = 100;

/**
 * Names the removal of the node. The error stays retryable, so that a client continues at another
 * node, unless `isCallerLocal` is true.
 */
export function withRemoval<Thrown>(
  error: Thrown,
  node: Node,
  { isCallerLocal = false }: { readonly isCallerLocal?: boolean } = {},
): Thrown | QuorateError {
  if (!isQuorateError(error) || !SYMPTOMS_OF_REMOVAL.includes(error.code)) return error;
  const { id, isRemoved, isLeaving, desiredVoters } = node.currentStatus();
  if (!isRemoved) return error;
  const willReturn = desiredVoters !== undefined && !isLeaving;
  const remedy = willReturn ? "The leader adds this node again" : "Stop this node, or add it again";
  // An error may pass several entrances, such as a node's method and then an HTTP route.
  const isNamed = [error, error.cause].some((each) => Object(each).details?.isRemoved === true);
  return copyError(error, {
    message: isNamed ? error.message : `${id} was removed from the cluster: ${error.message}`,
    hint: `send further calls to a member of the cluster. ${remedy}`,
    retryable: error.retryable && (willReturn || !isCallerLocal),
    details: { ...error.details, isRemoved },
  });
}

/** Names an `apply` that has been in progress for `applyingMs`. All calls wait for its end. */
export function withLongApply(error: unknown, applyingMs: number): unknown {
  if (applyingMs < LONG_APPLY_MS) return error;
  if (!isQuorateError(error) || !TIMEOUTS.includes(error.code)) return error;
  const cause = `apply of the state machine has not ended for ${Math.round(applyingMs)} ms`;
  return copyError(error, {
    message: `${cause}: ${error.message}`,
    hint:
      "check what apply awaits. It must not await a call of its own node, because that call " +
      "waits for apply. If apply is only slow, raise timeoutMs",
  });
}
