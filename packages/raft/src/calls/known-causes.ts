// Adds the underlying cause to a call's error. The code that rejects a call only sees a symptom,
// such as a missing leader or a timeout, so on its own it would suggest a retry that can't succeed.

import { type Condition, isQuorateError, type QuorateError } from "@quorate/contracts";
import { copyError, remedyOf } from "@quorate/contracts/internal";
import type { RaftStatus } from "@quorate/core";
import type { NodeStatus } from "../api.ts";

type Node = { currentStatus(): NodeStatus };

const TIMEOUTS = ["QUORATE_PROPOSAL_TIMEOUT", "QUORATE_READ_TIMEOUT", "QUORATE_MEMBER_BEHIND"];
const SYMPTOMS_OF_REMOVAL = [...TIMEOUTS, "QUORATE_NO_LEADER", "QUORATE_STALE_TOO_OLD"];
const SYMPTOMS_OF_NO_LEADER = ["QUORATE_NO_LEADER", "QUORATE_READ_TIMEOUT"];
const CAUSES_OF_NO_LEADER = ["QUORATE_NO_LEADER", "QUORATE_NOT_BOOTSTRAPPED"];
/**
 * Under load there's always an `apply` in progress, so only blame a timeout on one that has been
 * running for at least this long.
 */
const LONG_APPLY_MS = 100;

/**
 * If the node has been removed from the cluster, says so in the error. Unless `isCallerLocal` is
 * set, the error stays retryable so that the client can move on to another node.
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
  const remedy = willReturn
    ? "The leader will add this node back"
    : "Stop this node, or add it back to the cluster";
  // Avoid adding the prefix twice when an error passes through several layers, such as a node
  // method and then an HTTP route.
  const isNamed = [error, error.cause].some((each) => Object(each).details?.isRemoved === true);
  return copyError(error, {
    message: isNamed
      ? error.message
      : `node "${id}" was removed from the cluster: ${error.message}`,
    hint: `send future calls to a current member of the cluster. ${remedy}`,
    retryable: error.retryable && (willReturn || !isCallerLocal),
    details: { ...error.details, isRemoved },
  });
}

/**
 * If one of the node's conditions explains why there's no leader, copies that condition's cause and
 * hint into the error, keeping the original error code. These conditions take a few seconds to
 * appear, so calls that fail during a routine election still suggest a retry.
 */
export function withMissingLeader(error: unknown, node: Node): unknown {
  if (!isQuorateError(error) || !SYMPTOMS_OF_NO_LEADER.includes(error.code)) return error;
  const { leaderId, conditions } = node.currentStatus();
  const cause = leaderId === undefined ? causeOfNoLeader(conditions) : undefined;
  if (cause === undefined) return error;
  // Reasons are specific to an error code, so only copy the reason if the codes match.
  const hasReason = cause.code === error.code && cause.reason !== undefined;
  return copyError(error, {
    // Errors from `ready` already include the condition in a longer explanation, so keep that.
    message: error.message.includes(cause.detail) ? error.message : cause.detail,
    hint: remedyOf(cause),
    details: hasReason ? { ...error.details, reason: cause.reason } : error.details,
  });
}

/** Returns true if a missing leader is probably just an election or a transfer in progress. */
export function expectsLeader(status: RaftStatus, conditions: readonly Condition[]): boolean {
  return status.lastIndex > 0 && !status.isRemoved && causeOfNoLeader(conditions) === undefined;
}

/** A suspension takes precedence, because the node won't accept a leader until it's resolved. */
function causeOfNoLeader(conditions: readonly Condition[]): Condition | undefined {
  const suspension = conditions.find(({ rejectsWrites }) => rejectsWrites);
  return suspension ?? conditions.find(({ code }) => CAUSES_OF_NO_LEADER.includes(code));
}

/**
 * Adds context to a timeout error if `apply` has been running for a long time (`applyingMs`), since
 * a slow `apply` blocks every other call.
 */
export function withLongApply(error: unknown, applyingMs: number): unknown {
  if (applyingMs < LONG_APPLY_MS) return error;
  if (!isQuorateError(error) || !TIMEOUTS.includes(error.code)) return error;
  const cause = `the state machine's \`apply()\` has been running for ${Math.round(applyingMs)} ms`;
  return copyError(error, {
    message: `${cause}: ${error.message}`,
    hint:
      "check what `apply()` is waiting for. Awaiting a call to its own node causes a deadlock, " +
      "because that call waits for `apply()` to finish. If `apply()` is just slow, raise " +
      "`timeoutMs`",
  });
}
