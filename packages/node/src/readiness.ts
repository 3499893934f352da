// Waits until a member has its place in the cluster. A rolling update stops the next member when this
// one is ready. If this member's vote does not count yet, the cluster loses its majority then.

import { type Clock, QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import type { NodeStatus } from "./api.ts";
import { aborted, stopped } from "./errors.ts";

type Wait = {
  readonly raft: { currentStatus(): NodeStatus };
  readonly clock: Clock;
  readonly deadlineMs: number;
  readonly signal: AbortSignal | undefined;
};

const CHECK_MS = 10;
const statusShape = shape.object({ configuration: shape.anyObject });

/** True for a voter whose vote counts, and for a learner that is not about to get a vote. */
export function isInPlace(status: NodeStatus): boolean {
  checkArgument(statusShape, "status", status);
  const { id, incarnation, configuration, configurationIndex, commitIndex, warnings } = status;
  const record = configuration.records?.find((each) => each.id === id);
  const isOwnStore = (record?.incarnation ?? incarnation) === incarnation;
  if (status.clusterId === undefined || !isOwnStore) return false;
  if (configurationIndex > commitIndex) return false;
  if (configuration.voters.includes(id)) return true;
  // The remedy for such a list is a restart of another member, which may wait for this one.
  const isPromotionRefused = warnings.some(({ code }) => code === "QUORATE_MEMBERS_OUTDATED");
  return configuration.learners.includes(id) && (record?.promotes !== true || isPromotionRefused);
}

export async function untilInPlace({ raft, clock, deadlineMs, signal }: Wait): Promise<void> {
  for (let status = raft.currentStatus(); !isInPlace(status); status = raft.currentStatus()) {
    if (status.state !== "running") throw stopped(status.id, "none");
    if (signal?.aborted === true) throw aborted(signal.reason, "none");
    if (clock.now() >= deadlineMs) throw notInPlace(status);
    await new Promise<void>((resolve) => void clock.schedule(clock.now() + CHECK_MS, resolve));
  }
}

function notInPlace({ id }: NodeStatus): QuorateError {
  return new QuorateError({
    code: "QUORATE_MEMBER_BEHIND",
    message: `${id} has not caught up, or its vote does not count yet`,
    hint: "wait longer. With manual readmission, readmit it through the leader",
  });
}
