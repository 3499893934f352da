// Linearizable reads without writing to the log (ReadIndex). Thesis 6.4.
//
// S1 leads and is cut off. S2 is elected and commits x = 2. If S1 answered from its own state, it
// would return x = 1 after that write has completed. So a leader takes three steps for a read:
//
// 1. It notes its commit index, the read index.
// 2. It sends heartbeats. Responses from a majority prove that it still led when the read arrived.
// 3. It answers once the state machine has applied the read index.
//
// A follower requests the read index from its leader, and takes step 3 itself.

import type { ReadIndexRequest, ReadIndexResponse } from "../data/message.ts";
import { reachedByMajority } from "../data/quorum.ts";
import type { IgnoredReason, ReadIndexResult, RejectedRead } from "../data/ready.ts";
import type { NodeId } from "../data/types.ts";
import { type Leader, progressOf } from "../state/roles.ts";
import type { Server } from "../state/server.ts";

/** A follower doubles its wait for a read index after each slow request, up to this time. */
const MAX_WAIT_MS = 10_000;

/**
 * Queues a read. Only a heartbeat round that starts after this call can confirm it. A follower
 * accepts the read only with `forward`.
 */
export function requestRead(
  server: Server,
  { readId, forward }: { readonly readId: number; readonly forward: boolean },
): ReadIndexResult {
  const { maxPendingReads } = server.options.limits;
  const leader = server.role;
  if (leader.name === "leader") {
    if (leader.reads.size >= maxPendingReads) {
      return { accepted: false, reason: "busy", leaderId: server.id };
    }
    leader.reads.add({ readId });
    return { accepted: true, readId };
  }
  const { leaderId, forwardedReads } = server;
  if (!forward || leaderId === undefined) return { accepted: false, reason: "notLeader", leaderId };
  if (forwardedReads.size >= maxPendingReads) return { accepted: false, reason: "busy", leaderId };
  forwardedReads.leaderId = leaderId;
  forwardedReads.waiting.push(readId);
  return { accepted: true, readId };
}

/**
 * Returns the read index for a read that arrives now. Returns undefined until an entry of this term
 * is committed, because until then the leader's commit index may be behind that of its predecessor.
 */
export function readIndex(server: Server, leader: Leader): number | undefined {
  return server.commitIndex >= leader.firstOwnIndex ? server.commitIndex : undefined;
}

/** Releases the reads of all rounds that a majority has confirmed, and renews the lease. */
export function confirmReads(server: Server, leader: Leader): void {
  const confirmed = reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? leader.reads.lastRound : progressOf(leader, voter).confirmedRound,
  );
  leader.lease.renew(server.configuration);
  for (const { readId, from, index } of leader.reads.confirmUpTo(confirmed)) {
    if (from === undefined) server.output.confirmedReads.push({ readId, index });
    else respond(server, from, { requestId: readId, index });
  }
}

/**
 * Returns the read index for a lease read at `now`, or undefined if the lease does not cover that
 * time. A valid lease replaces the heartbeat round (see state/lease.ts). Thesis 6.4.1.
 */
export function leaseReadIndex(server: Server, now: number): number | undefined {
  const leader = server.role;
  if (!server.options.reads.lease || leader.name !== "leader") return undefined;
  return leader.lease.isValid(now) ? readIndex(server, leader) : undefined;
}

// Reads at a follower.

/**
 * Requests a read index for new reads. Rejects reads after a timeout or a change of leader. Called
 * once per turn.
 */
export function forwardReads(server: Server): void {
  const { forwardedReads: reads, leaderId, now } = server;
  if (reads.size === 0) return;
  if (leaderId === undefined || leaderId !== reads.leaderId) {
    reject(server, [...reads.closeRequest(), ...reads.waiting.splice(0)], "leaderChanged");
    return;
  }
  if (reads.request !== undefined) {
    const waitedMs = now - reads.request.askedAt;
    const usualLimitMs = 2 * server.maxTimeoutMs + server.extensionMs;
    if (waitedMs < Math.max(usualLimitMs, Math.min(2 * reads.lastWaitMs, MAX_WAIT_MS))) return;
    reads.lastWaitMs = waitedMs;
    reject(server, reads.closeRequest(), "unanswered");
  }
  if (reads.waiting.length === 0) return;
  reads.lastRequestId ??= Math.floor(server.options.random() * 2 ** 48);
  reads.lastRequestId += 1;
  reads.request = {
    requestId: reads.lastRequestId,
    readIds: reads.waiting.splice(0),
    askedAt: now,
    sentAt: now,
  };
  sendRequest(server, leaderId, reads.lastRequestId);
}

/**
 * Repeats the pending request after a heartbeat from the leader, in case the request or its
 * response was lost.
 */
export function repeatReadRequest(server: Server): void {
  const { request, leaderId } = server.forwardedReads;
  if (request === undefined || leaderId !== server.leaderId || leaderId === undefined) return;
  if (server.now - request.sentAt < server.options.timing.heartbeatMs) return;
  request.sentAt = server.now;
  sendRequest(server, leaderId, request.requestId);
}

/** Queues a follower's request for a read index. */
export function onReadIndexRequest(
  server: Server,
  message: ReadIndexRequest,
): IgnoredReason | undefined {
  const { from, requestId } = message;
  const leader = server.role;
  if (leader.name !== "leader" || leader.reads.size >= server.options.limits.maxPendingReads) {
    respond(server, from, { requestId });
    return leader.name === "leader" ? undefined : "staleResponse";
  }
  if (!leader.peers.has(from)) return "unknownSender";
  leader.reads.add({ readId: requestId, from });
  return undefined;
}

/**
 * Confirms the reads of a request. The response is valid in any term, because the sender was the
 * leader after the request was sent.
 */
export function onReadIndexResponse(
  server: Server,
  message: ReadIndexResponse,
): IgnoredReason | undefined {
  const { requestId, index } = message;
  const { request } = server.forwardedReads;
  if (request?.requestId !== requestId) return "staleResponse";
  server.forwardedReads.lastWaitMs = server.now - request.askedAt;
  const readIds = server.forwardedReads.closeRequest();
  if (index === undefined) reject(server, readIds, "unanswered");
  else for (const readId of readIds) server.output.confirmedReads.push({ readId, index });
  return undefined;
}

function reject(server: Server, readIds: readonly number[], reason: RejectedRead["reason"]): void {
  for (const readId of readIds) server.output.rejectedReads.push({ readId, reason });
}

function sendRequest(server: Server, to: NodeId, requestId: number): void {
  server.send({ type: "readIndexRequest", from: server.id, to, term: server.term, requestId });
}

function respond(
  server: Server,
  to: NodeId,
  answer: Pick<ReadIndexResponse, "requestId" | "index">,
): void {
  server.send({ type: "readIndexResponse", from: server.id, to, term: server.term, ...answer });
}
