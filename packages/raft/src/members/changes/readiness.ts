// Decides when a node is ready, and waits for that. A rolling update stops the next node as
// soon as this node is ready. If this node's vote did not count yet, the cluster would then
// lose its majority.

import { type Clock, QuorateError } from "@quorate/contracts";
import type { NodeStatus } from "../../api.ts";
import { stopped } from "../../errors.ts";
import { Waiting } from "../../loop/waiting.ts";

type Wait = {
  readonly statuses: () => AsyncIterable<NodeStatus>;
  readonly id: string;
  /** Aborted when the node stops. Its reason is the cause of a failure. */
  readonly ending: AbortSignal;
  /**
   * The node must have applied this index. While it catches up, it passes through earlier
   * configurations, which must not count.
   */
  readonly minIndex: number;
  readonly clock: Clock;
  readonly deadlineMs: number;
  readonly signal: AbortSignal | undefined;
};

/**
 * True for a voter whose vote counts, and for a learner that is not about to get a vote. With the
 * option `voters`, a learner also needs its leader's report that all voters respond and none is
 * leaving.
 */
export function isInPlace(status: NodeStatus): boolean {
  const { id, incarnation, configuration, configurationIndex, commitIndex, conditions } = status;
  const record = configuration.records?.find((each) => each.id === id);
  const isOwnStore = (record?.incarnation ?? incarnation) === incarnation;
  if (status.clusterId === undefined || !isOwnStore) return false;
  if (configurationIndex > commitIndex) return false;
  if (configuration.voters.includes(id)) return true;
  if (status.isAwaitingVoters) return false;
  // A rejected promotion must not block a rolling update, because its remedy is the restart of
  // another member.
  const isPromotionRejected = conditions.some(({ code }) => code === "QUORATE_MEMBERS_OUTDATED");
  return configuration.learners.includes(id) && (record?.promotes !== true || isPromotionRejected);
}

/** Resolves when {@link isInPlace} holds. Rejects with `QUORATE_MEMBER_BEHIND` at the deadline. */
export async function untilInPlace(wait: Wait): Promise<void> {
  const { id, clock, deadlineMs, signal } = wait;
  const caller = new Waiting<void>(clock.now(), signal && { signal }, "none");
  const hasDeadline = Number.isFinite(deadlineMs);
  const onDeadline = () => caller.reject(notInPlace(id));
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
    // The commit index is not enough, because the node may still be installing a snapshot.
    if (status.lastApplied >= minIndex && isInPlace(status)) {
      caller.resolve();
      return;
    }
  }
  caller.reject(stopped(id, "none", ending.reason));
}

export function notInPlace(id: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_MEMBER_BEHIND",
    message:
      `${id} is not ready: it has not caught up, its vote does not count yet, ` +
      "or a voter is missing or leaving",
    hint: "wait longer. With manual readmission, readmit it through the leader",
  });
}
