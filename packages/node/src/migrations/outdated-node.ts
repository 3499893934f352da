// Moves leadership away from an outdated node, meaning one whose release doesn't include a breaking
// migration that has already started. An outdated node can still replicate and vote, but as leader
// it would reject every write in the cluster, so it transfers leadership whenever it's elected.
// The same goes for a node whose release seems to have renamed a table.

import type { NodeId } from "@quorate/core";
import type { LeaderChanges } from "../leader-changes.ts";
import type { NodeParts } from "../state/node-parts.ts";
import { stepsOfSuccessor } from "./releases.ts";

/** How long to wait between attempts to find a successor. */
const PAUSE_MS = 1000;

/**
 * Warns once when this node becomes outdated, and transfers leadership whenever the node is elected
 * while its release can't serve calls.
 */
export function stepAsideIfOutdated(parts: NodeParts, leaderChanges: LeaderChanges): void {
  warnIfOutdated(parts);
  let isAvoiding = false;
  const check = (): void => {
    if (isAvoiding || parts.machine.refusal === undefined) return;
    isAvoiding = true;
    void avoidLeading(parts, leaderChanges).finally(() => {
      isAvoiding = false;
      if (!parts.ending.signal.aborted) check();
    });
  };
  parts.machine.tables.subscribe({ onCommit: check, onReplaced: check });
  check();
}

function warnIfOutdated({ id, machine, publish }: NodeParts): void {
  const check = (): void => {
    if (machine.outdated === undefined) return;
    unsubscribe();
    const { code, message, hint } = machine.outdated;
    const detail = `node "${id}" is rejecting commands and queries: ${message}`;
    publish({ type: "condition", code, detail, hint });
  };
  const unsubscribe = machine.tables.subscribe({ onReplaced: check });
  check();
}

async function avoidLeading(parts: NodeParts, leaderChanges: LeaderChanges): Promise<void> {
  const { raft, clock, machine } = parts;
  const { signal } = parts.ending;
  // Yield even before the first attempt, because the caller is in the middle of a commit.
  let pauseMs = 0;
  while (!signal.aborted) {
    await leaderChanges.pause(clock, pauseMs, signal);
    // A suspected rename can end, for example once the node has caught up.
    if (machine.refusal === undefined) return;
    const leadersBefore = leaderChanges.count;
    if (raft.currentStatus().role === "leader") await transferLeadership(parts);
    pauseMs = leaderChanges.count === leadersBefore ? PAUSE_MS : 0;
  }
}

async function transferLeadership(parts: NodeParts): Promise<void> {
  const { id, raft, machine } = parts;
  const { steps, missing } = machine.tables.migrations;
  // The successor must have every breaking migration step that has started. Otherwise it would be
  // outdated too, and would transfer leadership straight back.
  const begun = steps.filter(({ isBreaking, status }) => isBreaking && status !== "pending");
  const required = [...missing, ...begun.map(({ name }) => name)];
  const offer = async (voter: NodeId): Promise<void> => {
    const known = await stepsOfSuccessor(parts, voter);
    if (known === undefined || !required.every((step) => known.includes(step))) return;
    // This fails harmlessly if another voter replied first and has already taken over.
    await raft.transferLeadership(voter).catch(() => undefined);
  };
  const { configuration, peers, commitIndex } = raft.currentStatus();
  const others = configuration.voters.filter((voter) => voter !== id);
  // Try up-to-date voters first. Otherwise a voter that replies quickly but is far behind on the
  // log would make every transfer time out.
  const current = others.filter((voter) =>
    peers.some((peer) => peer.id === voter && peer.matchIndex >= commitIndex),
  );
  await Promise.all(current.map(offer));
  if (raft.currentStatus().role !== "leader") return;
  await Promise.all(others.filter((voter) => !current.includes(voter)).map(offer));
}
