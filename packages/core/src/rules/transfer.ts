// Leadership transfer. Thesis 3.10.
//
// The leader stops accepting proposals, brings the target's log up to date, and tells the target to
// start an election at once. If it kept accepting proposals, the target's log would be behind
// again, and the voters would reject it.
//
// A target that has failed must not block writes, so the leader aborts the transfer after one
// election timeout. Unlike in the thesis, the measured delays of the target extend that time.

import { withBackoff } from "../additions/election-backoff.ts";
import type { TimeoutNow } from "../data/message.ts";
import type { IgnoredReason, TransferResult } from "../data/ready.ts";
import type { NodeId } from "../data/types.ts";
import { type Leader, progressOf } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { startElection } from "./election.ts";

/** Starts a transfer to `to`, or to the most up-to-date voter. */
export function beginTransfer(server: Server, to: NodeId | undefined): TransferResult {
  const leader = server.role;
  const rejected = { accepted: false, leaderId: server.leaderId } as const;
  if (leader.name !== "leader") return { ...rejected, reason: "notLeader" };
  if (leader.transfer !== undefined) return { ...rejected, reason: "inProgress" };
  const target = to ?? mostUpToDateVoter(server, leader);
  if (target === undefined) return { ...rejected, reason: "noOtherVoter" };
  if (target === server.id) return { ...rejected, reason: "alreadyLeader" };
  if (!server.configuration.voters.includes(target)) return { ...rejected, reason: "notAVoter" };
  const { transferDelayMs } = progressOf(leader, target).speed;
  const timeoutMs = server.maxTimeoutMs + server.extensionMs + transferDelayMs;
  leader.transfer = { to: target, deadline: server.now + timeoutMs, isTargetTold: false };
  server.emit({ type: "transferStarted", to: target, term: server.term });
  return { accepted: true, to: target };
}

/** Sends `timeoutNow` to the target once it has the whole log. Called once per turn. */
export function continueTransfer(server: Server, leader: Leader): void {
  const { transfer } = leader;
  if (transfer === undefined || transfer.isTargetTold) return;
  const progress = leader.peers.get(transfer.to);
  if (progress?.matchIndex !== server.log.lastIndex) return;
  transfer.isTargetTold = true;
  // Without a backoff, a slow target would give up its election before the votes arrive. This
  // server would also start another election while the target still writes its vote.
  const backoffMs = Math.ceil(progress.speed.transferDelayMs - server.minTimeoutMs);
  server.backoff.adopt(backoffMs);
  server.send(withBackoff({ type: "timeoutNow", ...server.headerTo(transfer.to) }, backoffMs));
}

/**
 * Starts an election at once, without pre-votes. The leader lease does not apply, because the
 * leader itself wants this election.
 */
export function onTimeoutNow(server: Server, message: TimeoutNow): IgnoredReason | undefined {
  if (message.term < server.term) return "olderTerm";
  if (message.term > server.term) server.adoptTerm(message.term);
  if (!server.mayCampaign || server.role.name === "leader") return "staleResponse";
  server.backoff.adopt(message.backoffMs);
  startElection(server, { isTransfer: true });
  return undefined;
}

/** Aborts the transfer at its deadline. */
export function onTransferTick(server: Server, leader: Leader): void {
  const { transfer } = leader;
  if (transfer === undefined || server.now < transfer.deadline) return;
  leader.transfer = undefined;
  // An idle leader has no next commit that would end the backoff of the transfer.
  if (server.commitIndex >= leader.termStartIndex) server.backoff.reset();
  const { to, isTargetTold } = transfer;
  server.emit({ type: "transferAborted", to, term: server.term, isTargetTold });
}

/** Starts a transfer if another voter should lead. Called once per turn. */
export function offerLeadership(server: Server, leader: Leader): void {
  const target = leader.offers.takeTarget(server, leader.peers);
  if (target !== undefined) beginTransfer(server, target);
}

/** Returns the voter with the highest matchIndex. Among equals, returns the last to respond. */
export function mostUpToDateVoter(server: Server, leader: Leader): NodeId | undefined {
  const voters = [...leader.peers].filter(([peer]) => server.configuration.voters.includes(peer));
  const [best] = voters.toSorted(
    ([, a], [, b]) => b.matchIndex - a.matchIndex || b.lastContact - a.lastContact,
  );
  return best?.[0];
}
