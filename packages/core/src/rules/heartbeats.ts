// Heartbeats. Thesis 3.4.
//
// A leader sends heartbeats so that its followers start no election. In the thesis, a heartbeat is
// an AppendEntries request without entries. Here it is a message of its own, so that it waits
// neither behind large entries nor for a follower's disk.
//
// The responses show that the leader still reaches a majority. They confirm reads (reads.ts), and a
// leader steps down without them (CheckQuorum, at the end of this file).

import { hasLostEntries, isReplaced } from "../additions/incarnations.ts";
import { isStallOfPartner } from "../additions/witness.ts";
import type { HeartbeatRequest, HeartbeatResponse } from "../data/message.ts";
import { reachedByMajority } from "../data/quorum.ts";
import type { IgnoredReason } from "../data/ready.ts";
import type { NodeId } from "../data/types.ts";
import type { Progress } from "../state/progress.ts";
import { type Leader, progressOf } from "../state/roles.ts";
import type { Server } from "../state/server.ts";
import { advanceCommit, commitUpTo } from "./commit.ts";
import { confirmReads, readIndex, repeatReadRequest } from "./reads.ts";
import { recognizeLeader, sendEmptyAppend } from "./replication.ts";

/**
 * Starts the round of one heartbeat interval, which also repairs lost appends. Rounds for reads do
 * not postpone it, or a stream of reads would prevent that repair.
 */
export function sendHeartbeats(server: Server, leader: Leader): void {
  leader.heartbeatDue = server.now + server.options.timing.heartbeatMs;
  for (const progress of leader.peers.values()) progress.allowProbe();
  startRound(server, leader);
}

/** Sends a heartbeat to every peer. The peers echo the number of the round. */
function startRound(server: Server, leader: Leader): void {
  const round = leader.reads.startRound(readIndex(server, leader), server.now);
  const nextWithinMs = leader.pace.announceNextHeartbeat(server);
  for (const [to, progress] of leader.peers) {
    progress.onHeartbeatSent(server, round);
    // A peer must not commit entries beyond its known match, because its entries there may differ.
    const commitIndex = isReplaced(progress)
      ? 0
      : Math.min(server.commitIndex, progress.matchIndex);
    progress.sentCommit = Math.max(progress.sentCommit, commitIndex);
    server.send({
      type: "heartbeatRequest",
      from: server.id,
      to,
      term: server.term,
      commitIndex,
      round,
      nextWithinMs,
      ...progress.store.heartbeatFields,
    });
  }
  confirmReads(server, leader);
}

/** Follows the sender, responds, and advances the commit index. */
export function onHeartbeatRequest(
  server: Server,
  message: HeartbeatRequest,
): IgnoredReason | undefined {
  const rejection = recognizeLeader(server, message);
  // The response carries this server's term, so the old leader steps down. It must not echo the
  // round: the sender may have won this later term meanwhile, and would count the response for a
  // new round with the same number.
  if (rejection === "olderTerm") sendHeartbeatResponse(server, message.from, 0);
  if (rejection !== undefined) return rejection;
  // Round 0 requests no response.
  if (message.round !== 0) sendHeartbeatResponse(server, message.from, message.round);
  repeatReadRequest(server);
  if (hasLostEntries(server, message)) return "lostEntries";
  // The known match may be that of a lost store, and a deposed leader may have filled the new store
  // with other entries. Only a log that ends in this term is certain to agree with the leader's.
  // Comparing `matchIncarnation` is not enough, because an older copy of a store has the same name.
  if (server.log.lastTerm !== message.term) return undefined;
  // The leader limits the index to the known match, but this log may have lost its tail since.
  commitUpTo(server, Math.min(message.commitIndex, server.log.lastIndex));
  return undefined;
}

function sendHeartbeatResponse(server: Server, to: NodeId, round: number): void {
  const slowWriteMs = server.disk.slowWriteMs(server.now);
  server.send({
    type: "heartbeatResponse",
    from: server.id,
    to,
    term: server.term,
    round,
    ...(slowWriteMs !== undefined && { slowWriteMs }),
  });
}

/** Records that a peer has confirmed a round, and resumes replication if the peer lacks entries. */
export function onHeartbeatResponse(
  server: Server,
  leader: Leader,
  progress: Progress,
  message: HeartbeatResponse,
): IgnoredReason | undefined {
  if (message.round > leader.reads.lastRound) return "malformed";
  const delayMs = progress.speed.delayOf(message, server.now);
  if (isStallOfPartner(server, delayMs)) server.adaptive.onDelay(server, delayMs);
  const mayProbe = progress.onHeartbeatResponse(message, server.now);
  // Earlier messages may have been lost, so probe again even if the window is full.
  if (mayProbe && progress.matchIndex < server.log.lastIndex) {
    leader.pace.wake(server, leader);
    sendEmptyAppend(server, message.from, progress);
  }
  confirmReads(server, leader);
  leader.pace.restIfConfirmed(server, leader);
  return undefined;
}

/** Steps down if the leader cannot do its work. Otherwise sends heartbeats when they are due. */
export function onLeaderTick(server: Server, leader: Leader): void {
  if (server.now >= leader.leases.deadline) advanceCommit(server, leader);
  if (server.now >= quorumDeadline(server, leader)) {
    const silentMs = Math.round(server.now - quorumContact(server, leader));
    server.stepDown(leader, "quorumLost", `no contact with a majority for ${silentMs} ms`);
  } else if (server.disk.hasStalled(server)) {
    const stallMs = Math.round(server.disk.stallMs(server));
    server.stepDown(leader, "diskStalled", `no write completed for ${stallMs} ms`);
  } else if (server.now >= leader.heartbeatDue) {
    sendDueHeartbeats(server, leader);
  }
}

/** Returns the next time at which a leader has something to do. */
export function leaderDeadline(server: Server, leader: Leader): number {
  return Math.min(
    leader.heartbeatDue,
    leader.leases.deadline,
    quorumDeadline(server, leader),
    leader.transfer?.deadline ?? Number.POSITIVE_INFINITY,
    server.commitNotices.deadline(server.now),
    server.disk.stallDeadline(server),
  );
}

function sendDueHeartbeats(server: Server, leader: Leader): void {
  const nextWithinMs = leader.pace.continueResting(server, leader);
  if (nextWithinMs === undefined) {
    sendHeartbeats(server, leader);
    return;
  }
  // The leader is idle, and its last round has carried the commit index. Round 0 requests no
  // response.
  for (const to of leader.peers.keys()) {
    const header = server.headerTo(to);
    server.send({ type: "heartbeatRequest", ...header, commitIndex: 0, round: 0, nextWithinMs });
  }
}

/** Starts one round for all reads that have arrived since the last round. Called once per turn. */
export function serveWaitingReads(server: Server, leader: Leader): void {
  if (!leader.reads.needsRound || readIndex(server, leader) === undefined) return;
  if (server.now >= leader.heartbeatDue) sendHeartbeats(server, leader);
  else startRound(server, leader);
}

// CheckQuorum. Thesis 6.2.
//
// S1 leads, and can send but not receive. It commits nothing, yet its heartbeats keep S2 and S3
// from electing another leader. So a leader steps down after an election timeout without responses
// from a majority.

function quorumDeadline(server: Server, leader: Leader): number {
  if (!server.options.protection.checkQuorum) return Number.POSITIVE_INFINITY;
  const silentSince = quorumSilentSince(server, leader);
  // The leader's contact with itself is always now, so a single voter never loses its majority.
  if (silentSince === server.now) return Number.POSITIVE_INFINITY;
  return silentSince + server.maxTimeoutMs + server.extensionMs;
}

/** Records any response of a peer, and measures how long a majority took to respond. */
export function onPeerContact(server: Server, leader: Leader, progress: Progress): void {
  if (progress.silence.isAwaited) {
    server.adaptive.onDelay(server, server.now - quorumSilentSince(server, leader));
  }
  progress.onContact(server.now);
}

/** Records a closed connection, which suggests a failed peer long before any timeout does. */
export function onPeerDisconnected(server: Server, leader: Leader, peer: NodeId): void {
  const progress = leader.peers.get(peer);
  if (progress !== undefined) progress.isDisconnected = true;
  leader.pace.wake(server, leader);
}

/** Returns the latest time at which the leader had contact with a majority, itself included. */
export function quorumContact(server: Server, leader: Leader): number {
  return reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? server.now : progressOf(leader, voter).lastContact,
  );
}

/** Returns since when the leader has waited for the responses of a majority. */
export function quorumSilentSince(server: Server, leader: Leader): number {
  return reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? server.now : progressOf(leader, voter).silentSince(server),
  );
}
