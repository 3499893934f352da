// Decides when a node is ready, and lets callers wait for that. A rolling update stops the next
// node as soon as this one reports ready, so reporting ready before our vote counts would cost the
// cluster its majority.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "../../api.ts";
import { stopped } from "../../errors.ts";
import { Waiting } from "../../callers/waiting.ts";

type Wait = {
  readonly currentStatus: () => NodeStatus;
  readonly statuses: () => AsyncIterable<NodeStatus>;
  readonly id: string;
  /** Aborted when the node stops. If the node failed, the abort reason is the cause. */
  readonly ending: AbortSignal;
  /**
   * The index that the node must have applied. While it's catching up it passes through older
   * configurations, which mustn't make it look ready.
   */
  readonly minIndex: number;
  readonly clock: Clock;
  readonly deadlineMs: number;
  readonly signal: AbortSignal | undefined;
};

/**
 * Returns true for a voter whose vote counts, or for a learner that isn't about to be promoted.
 * With the `voters` option, a learner also needs its leader to confirm that every voter is
 * responding and none is leaving.
 */
export function isInPlace(status: NodeStatus): boolean {
  const { id, incarnation, configuration, configurationIndex, commitIndex, conditions } = status;
  const record = configuration.records?.find((each) => each.id === id);
  const isOwnStore = (record?.incarnation ?? incarnation) === incarnation;
  if (status.clusterId === undefined || !isOwnStore) return false;
  if (configurationIndex > commitIndex || status.transportProblem !== undefined) return false;
  if (configuration.voters.includes(id)) return true;
  if (status.isAwaitingVoters) return false;
  // A rejected promotion mustn't block a rolling update, because the fix for it is to restart
  // another member.
  const isPromotionRejected = conditions.some(({ code }) => code === "QUORATE_MEMBERS_OUTDATED");
  return configuration.learners.includes(id) && (record?.promotes !== true || isPromotionRejected);
}

/**
 * Resolves once {@link isInPlace} is true, or rejects with `QUORATE_MEMBER_BEHIND` at the deadline.
 */
export async function untilInPlace(wait: Wait): Promise<void> {
  const { clock, deadlineMs, signal } = wait;
  const caller = new Waiting<void>(clock.now(), signal && { signal }, "none");
  const hasDeadline = Number.isFinite(deadlineMs);
  const onDeadline = () => caller.reject(notInPlace(wait.currentStatus()));
  const cancelTimer = hasDeadline ? clock.schedule(deadlineMs, onDeadline) : undefined;
  void followStatus(wait, caller);
  try {
    await caller.promise;
  } finally {
    cancelTimer?.();
  }
}

async function followStatus({ statuses, id, ending, minIndex }: Wait, caller: Waiting<void>) {
  for await (const status of statuses()) {
    if (caller.isSettled) return;
    // Check the applied index rather than the commit index, because the node may still be
    // installing a snapshot.
    if (status.lastApplied >= minIndex && isInPlace(status)) {
      caller.resolve();
      return;
    }
  }
  caller.reject(stopped(id, "none", ending.reason));
}

export function notInPlace({ id, transportProblem }: NodeStatus): QuorateError {
  if (transportProblem !== undefined) {
    const message = `node "${id}" isn't ready: ${transportProblem}`;
    const hint =
      "fix this before you continue the change. If writes have already stopped, restart every " +
      "node with just the transport that works, without waiting for it to be ready";
    return new QuorateError({ code: "QUORATE_MEMBER_BEHIND", message, hint });
  }
  return new QuorateError({
    code: "QUORATE_MEMBER_BEHIND",
    message:
      `node "${id}" isn't ready: either it hasn't caught up, its vote doesn't count yet, or a ` +
      "voter is missing or leaving",
    hint: "wait longer. If readmission is manual, readmit the node through the leader",
  });
}
