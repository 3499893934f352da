// A member whose release lacks a breaking migration that has begun. It still replicates and votes,
// but as the leader it would refuse the writes of the whole cluster. So it gives leadership away.

import type { NodeId } from "@quorate/core";
import type { LeaderChanges } from "../raft/leader-changes.ts";
import type { Member } from "../state/member.ts";
import { stepsOf } from "./releases.ts";

/** The pause between two searches for a successor. */
const PAUSE_MS = 1000;

/** Warns once when this member becomes outdated, and from then on transfers its leadership. */
export function stepAsideIfOutdated(member: Member, leaderChanges: LeaderChanges): void {
  const { id, machine, onWarning } = member;
  const check = (): void => {
    if (machine.outdated === undefined) return;
    unsubscribe();
    const { code, message, hint } = machine.outdated;
    const detail = `${id} refuses commands and queries: ${message}`;
    onWarning({ type: "nodeWarning", code, detail, hint });
    void avoidLeading(member, leaderChanges);
  };
  const unsubscribe = machine.tables.subscribe({ onReplaced: check });
  check();
}

async function avoidLeading(member: Member, leaderChanges: LeaderChanges): Promise<void> {
  const { raft, clock } = member;
  const { signal } = member.ending;
  // The caller is in the middle of a commit.
  for (let pauseMs = 0; !signal.aborted; ) {
    await leaderChanges.pause(clock, pauseMs, signal);
    const leadersBefore = leaderChanges.count;
    if (raft.currentStatus().role === "leader") await transferLeadership(member);
    pauseMs = leaderChanges.count === leadersBefore ? PAUSE_MS : 0;
  }
}

async function transferLeadership(member: Member): Promise<void> {
  const { id, raft, machine } = member;
  const { steps, missing } = machine.tables.migrations;
  // A successor that lacks another breaking step would hand the leadership back.
  const begun = steps.filter(({ isBreaking, status }) => isBreaking && status !== "pending");
  const required = [...missing, ...begun.map(({ name }) => name)];
  const offer = async (voter: NodeId): Promise<void> => {
    const known = await stepsOf(member, voter);
    if (!required.every((step) => known?.includes(step))) return;
    // The first voter that answers gets the leadership. A follower would forward a later offer.
    if (raft.currentStatus().role !== "leader") return;
    await raft.transferLeadership(voter).catch(() => undefined);
  };
  const { configuration, peers, commitIndex } = raft.currentStatus();
  const others = configuration.voters.filter((voter) => voter !== id);
  // A voter that answers first, but is far behind, would otherwise spoil every search.
  const current = others.filter((voter) =>
    peers.some((peer) => peer.id === voter && peer.matchIndex >= commitIndex),
  );
  await Promise.all(current.map(offer));
  if (raft.currentStatus().role !== "leader") return;
  await Promise.all(others.filter((voter) => !current.includes(voter)).map(offer));
}
