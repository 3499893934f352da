// Makes a leader give way when another voter would do better.
//
// The decisions come from resignation.ts, preferred-leader.ts and oversized-entries.ts. This file
// acts on them, by starting a leadership transfer (see rules/transfer.ts) or by stepping down.

import { isBlockedByOversizedEntry } from "./oversized-entries.ts";
import { STALL_MS } from "./stalls.ts";
import { noteAbsences } from "./successors.ts";
import type { NodeId } from "../data/types.ts";
import type { Leader } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { beginTransfer, bestSuccessor } from "../rules/transfer.ts";

/** Gives way if another voter would make a better leader. Called whenever a heartbeat is due. */
export function reviewLeadership(server: Server, leader: Leader): void {
  // An offer made during a transfer would be rejected, and its target would be put into backoff.
  if (leader.transfer !== undefined) return;
  const { peers, resignation, preferred } = leader;
  if (isBlockedByOversizedEntry(server, peers)) {
    stepAside(server, leader, "a majority needs an uncommitted entry that's too large to send");
    return;
  }
  server.stallTimer.update(server);
  noteAbsences(server, peers);
  resignation.measure(server, leader);

  const verdict = resignation.verdict(server, peers);
  if (verdict.type === "stay") {
    const target = preferred.takeTarget(server, peers);
    if (target !== undefined) offer(server, target);
    return;
  }
  resignation.begin(server, verdict.cause);
  if (verdict.type === "offer") offer(server, verdict.to);
  else forceElection(server, leader);
}

function offer(server: Server, to: NodeId): void {
  server.failedOffers.add(server, to);
  beginTransfer(server, to);
}

/**
 * Steps down and starts a new term, even if nobody has caught up. Otherwise, entries that are still
 * on their way would keep the followers from starting an election.
 */
function forceElection(server: Server, leader: Leader): void {
  const candidate = bestSuccessor(server, leader);
  if (candidate !== undefined) server.send({ type: "timeoutNow", ...server.headerTo(candidate) });
  stepAside(server, leader, "this node was holding up the cluster");
}

function stepAside(server: Server, leader: Leader, detail: string): void {
  server.stepDown(leader, "noProgress", detail);
  // This server has the longest log, so it would win the next election unless it sat out. It does
  // campaign in the end, in case the others can't reach each other.
  server.electionDeadline = server.restartElectionTimer() + STALL_MS;
}
