// Linearizable reads without writing to the log (ReadIndex). The leader records its commit index when a read arrives. The read is
// answered after a majority has confirmed the leadership and the state machine has applied that index. A follower requests the index
// from its leader and answers from its own state machine. Thesis 6.4.

import type { ReadIndexRequest, ReadIndexResponse } from "../data/message.ts";
import { reachedByMajority } from "../data/quorum.ts";
import type { IgnoredReason, ReadIndexResult, RejectedRead } from "../data/ready.ts";
import { type Leader, progressOf, type Server } from "../state/server.ts";
import type { NodeId } from "../data/types.ts";

/** A follower doubles its wait for a read index after each slow request, up to this time. */
const MAX_WAIT_MS = 10_000;

/**
 * Queues a read, to be confirmed by a heartbeat round that starts after this call. A follower accepts it only with `forward`
 * and requests the read index from its leader. Thesis 6.4.
 */
export function requestRead(
  server: Server,
  { readId, forward }: { readonly readId: number; readonly forward: boolean },
): ReadIndexResult {
  const { maxPendingReads } = server.options.limits;
  const leader = server.role;
  if (leader.name === "leader") {
    if (leader.reads.size >= maxPendingReads)
      return { accepted: false, reason: "busy", leaderId: server.id };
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
 * Returns the read index for a lease read at `now`; undefined if the lease does not cover that time. The caller must check
 * again after it has computed the answer, because the process may have been paused in between. Thesis 6.4.1.
 */
export function leaseReadIndex(server: Server, now: number): number | undefined {
  const leader = server.role;
  if (!server.options.reads.lease || leader.name !== "leader" || !leader.lease.isValid(now))
    return undefined;
  return readIndex(server, leader);
}

/**
 * Returns the read index for a read that arrives now. Undefined until an entry of this term is committed: before that, this
 * leader does not know the commit index of its predecessors. Thesis 6.4, step 1.
 */
export function readIndex(server: Server, leader: Leader): number | undefined {
  return server.commitIndex >= leader.firstOwnIndex ? server.commitIndex : undefined;
}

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

/** Requests a read index for new reads, and rejects reads after a timeout or a change of leader; called once per turn. */
export function forwardReads(server: Server): void {
  const { forwardedReads: reads, leaderId, now } = server;
  if (reads.size === 0) return;
  if (leaderId === undefined || leaderId !== reads.leaderId) {
    return reject(server, [...reads.closeRequest(), ...reads.waiting.splice(0)], "leaderChanged");
  }
  if (reads.request !== undefined) {
    const waitedMs = now - reads.request.askedAt;
    const usualLimitMs = 2 * server.maxTimeoutMs + server.extensionMs;
    if (waitedMs < Math.max(usualLimitMs, Math.min(2 * reads.lastWaitMs, MAX_WAIT_MS))) return;
    reads.lastWaitMs = waitedMs;
    reject(server, reads.closeRequest(), "unanswered");
  }
  if (reads.waiting.length === 0) return;
  reads.lastRequestId = (reads.lastRequestId ?? Math.floor(server.options.random() * 2 ** 48)) + 1;
  reads.request = {
    requestId: reads.lastRequestId,
    readIds: reads.waiting.splice(0),
    askedAt: now,
    sentAt: now,
  };
  send(server, leaderId, reads.lastRequestId);
}

/** Repeats the pending request after a heartbeat from the leader, in case the request or its response was lost. */
export function repeatReadRequest(server: Server): void {
  const { request, leaderId } = server.forwardedReads;
  if (request === undefined || leaderId !== server.leaderId || leaderId === undefined) return;
  if (server.now - request.sentAt < server.options.timing.heartbeatMs) return;
  request.sentAt = server.now;
  send(server, leaderId, request.requestId);
}

/** Queues a follower's request for a read index. */
export function onReadIndexRequest(
  server: Server,
  message: ReadIndexRequest,
): IgnoredReason | undefined {
  const { from, requestId } = message;
  const leader = server.role;
  const isFull =
    leader.name !== "leader" || leader.reads.size >= server.options.limits.maxPendingReads;
  if (isFull) {
    respond(server, from, { requestId });
    return leader.name === "leader" ? undefined : "staleResponse";
  }
  if (!leader.peers.has(from)) return "unknownSender";
  leader.reads.add({ readId: requestId, from });
  return undefined;
}

/**
 * Confirms the reads of a request. The response is valid in any term: the sender was the leader after the request was sent.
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

function send(server: Server, to: NodeId, requestId: number): void {
  server.send({ type: "readIndexRequest", from: server.id, to, term: server.term, requestId });
}

function respond(
  server: Server,
  to: NodeId,
  answer: Pick<ReadIndexResponse, "requestId" | "index">,
): void {
  server.send({ type: "readIndexResponse", from: server.id, to, term: server.term, ...answer });
}
