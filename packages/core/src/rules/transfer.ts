// Leadership transfer: the leader stops accepting proposals, brings the target up to date, and tells it to start an election.
// If that fails, the leader continues after one election timeout. Thesis 3.10. Unlike in the
// thesis, the measured delays of the target extend that time.
// A leader also transfers to an up-to-date voter of higher priority, or if its own disk is slow.
// Elections ignore priorities and disks, so these transfers do not affect safety.

import { priorityOf } from "../data/configuration.ts";
import { moveToTerm, startElection } from "./election.ts";
import type { TimeoutNow } from "../data/message.ts";
import type { IgnoredReason, TransferResult } from "../data/ready.ts";
import type { Leader, Server } from "../state/server.ts";
import { isHeldUpByOwnDisk } from "../additions/slow-hardware.ts";
import type { NodeId } from "../data/types.ts";

/** Limits the time for which the delays of a target may block writes. */
const MAX_DELAY_MS = 4_000;

/** Starts a transfer to `to`, or to the most up-to-date voter. */
export function beginTransfer(server: Server, to: NodeId | undefined): TransferResult {
  const leader = server.role;
  if (leader.name !== "leader")
    return { accepted: false, reason: "notLeader", leaderId: server.leaderId };
  const target = to ?? mostUpToDateVoter(server, leader);
  const refused = { accepted: false, leaderId: server.id } as const;
  if (leader.transfer !== undefined) return { ...refused, reason: "inProgress" };
  if (target === undefined) return { ...refused, reason: "noOtherVoter" };
  if (target === server.id) return { ...refused, reason: "alreadyLeader" };
  if (!server.configuration.voters.includes(target)) return { ...refused, reason: "notAVoter" };
  const timeoutMs = server.maxTimeoutMs + server.extensionMs + delayMsOf(leader, target);
  const deadline = server.now + timeoutMs;
  leader.transfer = { to: target, deadline, isTargetTold: false };
  server.emit({ type: "transferStarted", to: target, term: server.term });
  return { accepted: true, to: target };
}

/** The target needs a round trip and a write to catch up, and the same to request votes. */
function delayMsOf(leader: Leader, target: NodeId): number {
  const roundTripMs = leader.peers.get(target)?.roundTripMs ?? 0;
  return Math.min(2 * (roundTripMs + slowWriteMsOf(leader, target)), MAX_DELAY_MS);
}

/** Returns the voter with the highest matchIndex; among equals, the one that responded last. */
export function mostUpToDateVoter(server: Server, leader: Leader): NodeId | undefined {
  const voters = [...leader.peers].filter(([peer]) => server.configuration.voters.includes(peer));
  const best = voters.toSorted(
    ([, a], [, b]) => b.matchIndex - a.matchIndex || b.lastContact - a.lastContact,
  );
  return best[0]?.[0];
}

/** Sends `timeoutNow` to the target once it has the whole log; called once per turn. */
export function continueTransfer(server: Server, leader: Leader): void {
  const { transfer } = leader;
  if (transfer === undefined || transfer.isTargetTold) return;
  if (leader.peers.get(transfer.to)?.matchIndex !== server.log.lastIndex) return;
  transfer.isTargetTold = true;
  leader.lease.forfeit();
  // Without a backoff, a slow target would give up its election before the votes arrive, and
  // this server would start another one while the target still writes its vote.
  const backoffMs = Math.ceil(delayMsOf(leader, transfer.to) - server.minTimeoutMs);
  server.backoff.raiseTo(backoffMs);
  const backoff = backoffMs > 0 && { backoffMs };
  server.send({ type: "timeoutNow", ...server.headerTo(transfer.to), ...backoff });
}

/** Aborts the transfer at its deadline: a failed target must not block writes. Thesis 3.10. */
export function onTransferTick(server: Server, leader: Leader): void {
  const { transfer } = leader;
  if (transfer === undefined || server.now < transfer.deadline) return;
  leader.transfer = undefined;
  // An idle leader has no commit that would end the backoff of the transfer.
  if (server.commitIndex >= leader.firstOwnIndex) {
    server.backoff.reset();
  }
  const { to, isTargetTold } = transfer;
  server.emit({ type: "transferAborted", to, term: server.term, isTargetTold });
}

/**
 * Starts an election at once, without pre-votes, to take over from the leader. The leader lease does not apply, because the
 * leader has given it up.
 */
export function onTimeoutNow(server: Server, message: TimeoutNow): IgnoredReason | undefined {
  if (message.term < server.term) return "olderTerm";
  if (message.term > server.term) moveToTerm(server, message.term);
  if (!server.mayCampaign || server.role.name === "leader") return "staleResponse";
  server.backoff.raiseTo(message.backoffMs ?? 0);
  startElection(server, { isTransfer: true });
  return undefined;
}

/** Wait before the first offer of leadership and between two offers, in maximum election timeouts. */
const TIMEOUTS_BETWEEN_OFFERS = 10;
/** The wait doubles with each failed offer, at most this many times. */
const MAX_DOUBLINGS = 6;

/** Starts a transfer if another voter should lead; called once per turn. */
export function offerLeadership(server: Server, leader: Leader): void {
  const isHeldUp = isHeldUpByOwnDisk(server, leader);
  if (server.now < leader.offeredAt + TIMEOUTS_BETWEEN_OFFERS * server.maxTimeoutMs) return;
  const better = isHeldUp ? fasterLeader(server, leader) : preferredLeader(server, leader);
  if (better === undefined) return;
  leader.offeredAt = server.now;
  expectFailure(server, better);
  beginTransfer(server, better);
}

/**
 * Records an offer as failed until its target leads. The leader may lose its role meanwhile, and with it the leader's state.
 */
function expectFailure(server: Server, to: NodeId): void {
  const configurationIndex = server.configurations.current.index;
  const before = server.failedOffers.get(to);
  const count = before?.configurationIndex === configurationIndex ? before.count + 1 : 1;
  const retryAt =
    server.now +
    TIMEOUTS_BETWEEN_OFFERS * server.maxTimeoutMs * 2 ** Math.min(count, MAX_DOUBLINGS);
  server.failedOffers.set(to, { count, retryAt, configurationIndex });
}

/** Returns a ready voter whose priority exceeds that of this server. */
function preferredLeader(server: Server, leader: Leader): NodeId | undefined {
  const { configuration } = server;
  if ((configuration.records ?? []).length === 0) return undefined;
  const own = priorityOf(configuration, server.id);
  const preferred = configuration.voters.filter(
    (voter) => priorityOf(configuration, voter) > own && isReady(server, leader, voter),
  );
  // A voter with a slower disk would pass leadership on again, and receive it again, for ever.
  const ownWriteMs = server.disk.slowWriteMs(server.now) ?? 0;
  const fastEnough = preferred.filter((voter) => slowWriteMsOf(leader, voter) <= 2 * ownWriteMs);
  return withHighestPriority(server, fastEnough);
}

/** Returns a ready voter whose disk is at least twice as fast as that of this server. */
function fasterLeader(server: Server, leader: Leader): NodeId | undefined {
  const ownWriteMs = server.disk.slowWriteMs(server.now) ?? 0;
  const faster = server.configuration.voters.filter(
    (voter) => isReady(server, leader, voter) && 2 * slowWriteMsOf(leader, voter) < ownWriteMs,
  );
  return withHighestPriority(server, faster);
}

function withHighestPriority(
  { configuration }: Server,
  voters: readonly NodeId[],
): NodeId | undefined {
  return voters.toSorted((a, b) => priorityOf(configuration, b) - priorityOf(configuration, a))[0];
}

function slowWriteMsOf(leader: Leader, voter: NodeId): number {
  return leader.peers.get(voter)?.slowWriteMs ?? 0;
}

/** True if the voter responded recently and is nearly up to date, so that the transfer hardly delays writes. */
function isReady(server: Server, leader: Leader, voter: NodeId): boolean {
  const progress = leader.peers.get(voter);
  if (progress === undefined) return false;
  const silentMs = server.now - server.silentSince(progress);
  // After an outage, the cause of the earlier failures may be gone.
  if (silentMs >= server.maxTimeoutMs) server.failedOffers.delete(voter);
  const isUpToDate = progress.mode === "replicate" && progress.matchIndex >= server.commitIndex;
  return isUpToDate && silentMs < server.minTimeoutMs && !isBackingOff(server, voter);
}

function isBackingOff({ failedOffers, configurations, now }: Server, voter: NodeId): boolean {
  const failed = failedOffers.get(voter);
  return (
    failed !== undefined &&
    failed.configurationIndex === configurations.current.index &&
    now < failed.retryAt
  );
}
