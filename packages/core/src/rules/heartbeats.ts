// The leader's own tasks: start a term, send heartbeats (thesis 3.4), step down without a majority (CheckQuorum, thesis 6.2).

import { formedConfiguration } from "../additions/forming.ts";
import {
  planNextHeartbeat,
  restIfConfirmed,
  sendIdleHeartbeats,
  wake,
} from "../additions/leader-pace.ts";
import { ReadLease } from "../state/lease.ts";
import type { HeartbeatResponse } from "../data/message.ts";
import { Progress } from "../state/progress.ts";
import { reachedByMajority } from "../data/quorum.ts";
import { ReadQueue } from "../state/read-queues.ts";
import { confirmReads, readIndex } from "./reads.ts";
import type { IgnoredReason } from "../data/ready.ts";
import { sendEmptyAppend } from "./replication.ts";
import { type Leader, progressOf, type Server } from "../state/server.ts";
import type { NodeId } from "../data/types.ts";

const NO_DATA = new Uint8Array(0);

/** The votes that won an election. */
type WonElection = {
  /** The servers that voted for this one. */
  readonly voters: readonly NodeId[];
  /** Their incarnations, as far as known. */
  readonly incarnations: ReadonlyMap<NodeId, string>;
};

/** Becomes leader: appends an entry of the new term and sends heartbeats at once. Thesis 3.4, 6.4 (the empty entry). */
export function becomeLeader(server: Server, { voters, incarnations }: WonElection): void {
  const isForming = server.isForming;
  const nextIndex = server.log.lastIndex + 1;
  const leader: Leader = {
    name: "leader",
    peers: new Map(
      server.peers.map((peer) => [
        peer,
        new Progress({ nextIndex, now: server.now, sinceRound: 0 }),
      ]),
    ),
    leaving: new Map(),
    firstOwnIndex: nextIndex,
    reads: new ReadQueue(),
    lease: new ReadLease(server.options),
    heartbeatDue: server.now,
    activeAt: server.now,
    idleAt: Number.NEGATIVE_INFINITY,
    restMs: 0,
    expectedPauseMs: 0,
    offeredAt: server.now,
    behindFollowersSince: undefined,
    transfer: undefined,
    uncommittedBytes: 0,
  };
  server.emit({ type: "electionWon", term: server.term, votes: voters });
  server.becomeRole(leader);
  // The first entry records the incarnations of all members, so that nothing is committed before they are known.
  const data = isForming ? formedConfiguration(server.configuration, incarnations) : NO_DATA;
  server.append([
    { index: nextIndex, term: server.term, kind: isForming ? "configuration" : "empty", data },
  ]);
  sendHeartbeats(server, leader);
}

/** Steps down without contact with a majority or when the disk stalls; sends heartbeats when they are due. */
export function onLeaderTick(server: Server, leader: Leader): void {
  if (server.now >= quorumDeadline(server, leader)) {
    const silentMs = server.now - quorumContact(server, leader);
    server.stepDown(
      leader,
      "quorumLost",
      `no contact with a majority for ${Math.round(silentMs)} ms`,
    );
    return;
  }
  if (server.now >= server.diskDeadline) {
    server.stepDown(
      leader,
      "diskStalled",
      `no write completed for ${Math.round(server.disk.stallMs)} ms`,
    );
    return;
  }
  if (server.now < leader.heartbeatDue) return;
  if (!sendIdleHeartbeats(server, leader)) sendHeartbeats(server, leader);
}

/** Records a closed connection. The peer has probably ended, long before its silence would show it. */
export function onPeerDisconnected(server: Server, leader: Leader, peer: NodeId): void {
  const progress = leader.peers.get(peer);
  if (progress !== undefined) progress.isDisconnected = true;
  wake(server, leader);
}

/** Records a response, and measures how long a majority took to respond. A slow minority delays nothing. */
export function onPeerContact(server: Server, leader: Leader, progress: Progress): void {
  if (progress.awaitedSince !== undefined)
    server.pace.observe(server.now - quorumSilentSince(server, leader), server.now);
  progress.lastContact = server.now;
  progress.isDisconnected = false;
  progress.awaitedSince = undefined;
}

/** Returns the next time at which a leader has something to do. */
export function leaderDeadline(server: Server, leader: Leader): number {
  const transferDeadline = leader.transfer?.deadline ?? Number.POSITIVE_INFINITY;
  const { announceAt } = server.pace;
  const sendAt =
    announceAt > server.now ? Math.min(announceAt, leader.heartbeatDue) : leader.heartbeatDue;
  return Math.min(sendAt, quorumDeadline(server, leader), server.diskDeadline, transferDeadline);
}

/** Returns the latest time at which the leader is known to have had contact with a majority, itself included. */
export function quorumContact(server: Server, leader: Leader): number {
  return reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? server.now : progressOf(leader, voter).lastContact,
  );
}

/** Returns since when the leader waits for the responses of a majority. */
export function quorumSilentSince(server: Server, leader: Leader): number {
  return reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? server.now : server.silentSince(progressOf(leader, voter)),
  );
}

/** A leader without contact with a majority steps down, so that clients try other servers. Thesis 6.2. */
function quorumDeadline(server: Server, leader: Leader): number {
  if (!server.options.protection.checkQuorum) return Number.POSITIVE_INFINITY;
  const contact = quorumSilentSince(server, leader);
  // This server's own contact is always now, so a single voter never loses its majority.
  return contact === server.now
    ? Number.POSITIVE_INFINITY
    : contact + server.maxTimeoutMs + server.extensionMs;
}

/** Sends a heartbeat with the commit index to every peer. Peers echo the number of the round. */
function sendHeartbeats(server: Server, leader: Leader): void {
  const round = leader.reads.startRound(readIndex(server, leader));
  leader.lease.sent(round, server.now);
  const nextWithinMs = Math.ceil(planNextHeartbeat(server, leader) + server.extensionMs);
  for (const [to, progress] of leader.peers) {
    if (server.options.timing.adaptive) progress.awaitedSince ??= server.now;
    progress.onRoundSent(round, server.now);
    // A peer must not commit entries beyond its known match: it may lack them or have conflicting ones.
    const commitIndex =
      progress.replacedForMs > 0 ? 0 : Math.min(server.commitIndex, progress.matchIndex);
    progress.sentCommit = Math.max(progress.sentCommit, commitIndex);
    server.send({
      type: "heartbeatRequest",
      from: server.id,
      to,
      term: server.term,
      commitIndex,
      round,
      nextWithinMs,
    });
  }
  confirmReads(server, leader);
}

/** Handles the response to a heartbeat. */
export function onHeartbeatResponse(
  server: Server,
  leader: Leader,
  progress: Progress,
  message: HeartbeatResponse,
): IgnoredReason | undefined {
  if (message.round > leader.reads.lastRound) return "malformed";
  progress.confirmedRound = Math.max(progress.confirmedRound, message.round);
  progress.onRoundConfirmed(message.round, server.now);
  progress.slowWriteMs = message.slowWriteMs;
  progress.onHeartbeatAnswered();
  leader.lease.promised(message);
  // Earlier messages may have been lost: probe again, even if the window is full.
  if (progress.matchIndex < server.log.lastIndex) {
    wake(server, leader);
    sendEmptyAppend(server, message.from, progress);
  }
  confirmReads(server, leader);
  restIfConfirmed(server, leader);
  return undefined;
}

/** Starts a heartbeat round for all reads that have arrived since the last one; called once per turn. */
export function serveWaitingReads(server: Server, leader: Leader): void {
  if (leader.reads.needsRound && readIndex(server, leader) !== undefined)
    sendHeartbeats(server, leader);
}
