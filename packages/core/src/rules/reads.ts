// Linearizable reads that don't write to the log, using the ReadIndex protocol. See thesis 6.4.
//
// Suppose that the leader, S1, is partitioned, and S2 is elected and commits x = 2. If S1 served
// reads straight from its own state, it would return the stale value x = 1 after the write had
// completed. To prevent this, a leader handles each read in three steps:
//
// 1. It records its current commit index as the *read index*.
// 2. It sends a round of heartbeats. Responses from a majority prove that it was still the leader
//    when the read arrived.
// 3. It serves the read once the state machine has applied the read index.
//
// A follower asks the leader for a read index and then does step 3 locally. If the follower and
// leader together form a majority, the request itself takes the place of step 2 (see
// `isConfirmedByRequest`).
//
// A confirmed read can also grant a lease, which lets later reads skip these messages altogether.
// See additions/read-leases.ts.

import { isFromOtherStore } from "../additions/incarnations.ts";
import type { ReadIndexRequest, ReadIndexResponse } from "../data/message.ts";
import { reachedByMajority, tallyOfMajority } from "../data/quorum.ts";
import type { IgnoredReason, ReadIndexResult, RejectedRead } from "../data/ready.ts";
import type { NodeId } from "../data/types.ts";
import { type Leader, progressOf } from "../state/roles.ts";
import type { Server } from "../state/server.ts";

/** A follower doubles its read index timeout after each slow request, up to this limit. */
const MAX_WAIT_MS = 10_000;

type NewRead = { readonly readId: number; readonly forward: boolean; readonly lease: boolean };

/**
 * Queues a read, which can only be confirmed by a heartbeat round that starts after this call.
 * Followers reject the read unless `forward` is set.
 */
export function requestRead(server: Server, { readId, forward, lease }: NewRead): ReadIndexResult {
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
  forwardedReads.wantsLease ||= lease;
  return { accepted: true, readId };
}

/**
 * Returns the read index for a read that arrives now. Returns undefined until the leader has
 * committed an entry from its own term, because until then its commit index may be behind the
 * previous leader's.
 */
export function readIndex(server: Server, leader: Leader): number | undefined {
  return server.commitIndex >= leader.termStartIndex ? server.commitIndex : undefined;
}

/** Confirms the reads in every heartbeat round that a majority has acknowledged. */
export function confirmReads(server: Server, leader: Leader): void {
  const confirmed = reachedByMajority(server.configuration, (voter) =>
    voter === server.id ? leader.reads.lastRound : progressOf(leader, voter).confirmedRound,
  );
  for (const { readId, from, holderId, index, askedAt } of leader.reads.confirmUpTo(confirmed)) {
    server.lease.take(server, { askedAt, index });
    if (from === undefined) server.output.confirmedReads.push({ readId, index });
    else confirmRequest(server, leader, { from, requestId: readId, holderId, index });
  }
}

// Follower reads.

/**
 * Asks the leader for a read index on behalf of any new reads, and rejects pending reads if they
 * time out or the leader changes. Called once per `ready()`.
 */
export function forwardReads(server: Server): void {
  const { forwardedReads: reads, leaderId, now } = server;
  if (reads.size === 0) return;
  if (leaderId === undefined || leaderId !== reads.leaderId) {
    reject(server, [...reads.closeRequest(), ...reads.takeWaiting()], "leaderChanged");
    return;
  }
  if (reads.request !== undefined) {
    const waitedMs = now - reads.request.askedAt;
    const usualLimitMs = 2 * server.maxTimeoutMs + server.extensionMs;
    if (waitedMs < Math.max(usualLimitMs, Math.min(2 * reads.lastWaitMs, MAX_WAIT_MS))) return;
    reads.lastWaitMs = waitedMs;
    reject(server, reads.closeRequest(), "noResponse");
  }
  if (reads.waiting.length === 0) return;
  reads.lastRequestId ??= Math.floor(server.options.random() * 2 ** 48);
  reads.lastRequestId += 1;
  const { lastRequestId: requestId, lastWaitMs, wantsLease } = reads;
  reads.request = { requestId, readIds: reads.takeWaiting(), askedAt: now, sentAt: now };
  const holderId = wantsLease ? server.lease.ask(server, { requestId, lastWaitMs }) : undefined;
  sendRequest(server, leaderId, holderId === undefined ? { requestId } : { requestId, holderId });
}

/**
 * Resends the pending read index request when a heartbeat arrives, in case the request or its
 * response was lost. The retry doesn't ask for a lease, since the lease is timed from the original
 * request and would already have expired.
 */
export function repeatReadRequest(server: Server): void {
  const { request, leaderId } = server.forwardedReads;
  if (request === undefined || leaderId !== server.leaderId || leaderId === undefined) return;
  if (server.now - request.sentAt < server.options.timing.heartbeatMs) return;
  request.sentAt = server.now;
  sendRequest(server, leaderId, { requestId: request.requestId });
}

/** Answers a follower's read index request, or queues it for the next heartbeat round. */
export function onReadIndexRequest(
  server: Server,
  message: ReadIndexRequest,
): IgnoredReason | undefined {
  const { from, requestId, holderId } = message;
  const leader = server.role;
  if (leader.name !== "leader" || leader.reads.size >= server.options.limits.maxPendingReads) {
    respond(server, from, { requestId });
    return leader.name === "leader" ? undefined : "staleResponse";
  }
  if (!leader.peers.has(from)) return "unknownSender";
  // Return to the normal heartbeat rate. The follower may only be asking because idle heartbeats
  // are too infrequent to keep its stale reads fresh enough.
  leader.pace.wake(server, leader);
  const index = readIndex(server, leader);
  if (index !== undefined && isConfirmedByRequest(server, message)) {
    confirmRequest(server, leader, { from, requestId, holderId, index });
  } else {
    leader.reads.add({ readId: requestId, from, holderId });
  }
  return undefined;
}

/**
 * Returns true if the follower's request is enough to confirm leadership without a heartbeat round.
 * This optimization isn't in the thesis.
 *
 * A heartbeat round proves that a majority was still in the leader's term after the read began. Any
 * newer leader needs a vote from that majority, so it can't have committed anything before the
 * read. A request provides the same evidence for two servers: the follower sent it after its reads
 * began, and the leader handles it later still. If both were in this term, that's two
 * confirmations, which is a majority of three voters.
 *
 * This also holds for delayed or retried requests, because reads are never added to a request once
 * it has been sent. However, the request doesn't confirm any other reads, since those may have
 * begun after it was sent.
 */
function isConfirmedByRequest(server: Server, request: ReadIndexRequest): boolean {
  if (request.term !== server.term) return false;
  // A follower that lost its disk may have voted for a newer leader and forgotten about it.
  if (isFromOtherStore(server, request)) return false;
  const confirmations = new Map([
    [server.id, true],
    [request.from, true],
  ]);
  return tallyOfMajority(server.configuration, confirmations) === "won";
}

type ConfirmedRequest = {
  readonly from: NodeId;
  readonly requestId: number;
  readonly holderId: number | undefined;
  readonly index: number;
};

/** Sends a follower its read index, along with a lease if it asked for one and is eligible. */
function confirmRequest(server: Server, leader: Leader, request: ConfirmedRequest): void {
  const { from, requestId, holderId, index } = request;
  const progress = leader.peers.get(from);
  const leaseIndex =
    holderId === undefined || progress === undefined
      ? undefined
      : leader.leases.grant(server, { id: from, holderId, progress });
  respond(server, from, { requestId, index, ...(leaseIndex !== undefined && { leaseIndex }) });
}

/**
 * Confirms the reads covered by a read index request. The response is valid even if the term has
 * changed since, because it proves that no newer leader had been elected when those reads began.
 */
export function onReadIndexResponse(
  server: Server,
  message: ReadIndexResponse,
): IgnoredReason | undefined {
  const { requestId, index, leaseIndex, term } = message;
  const { request } = server.forwardedReads;
  if (request?.requestId !== requestId) return "staleResponse";
  server.forwardedReads.lastWaitMs = server.now - request.askedAt;
  const readIds = server.forwardedReads.closeRequest();
  if (index === undefined) {
    reject(server, readIds, "noResponse");
    return undefined;
  }
  for (const readId of readIds) server.output.confirmedReads.push({ readId, index });
  // Only accept a lease from the current term. This server may have become leader in a later term,
  // and a lease granted to a follower isn't safe for a leader to use.
  if (leaseIndex !== undefined && term === server.term) {
    server.lease.take(server, { askedAt: request.askedAt, index: leaseIndex });
  }
  server.forwardedReads.confirmedAt = server.now;
  server.commitNotices.onReported(server, { index, term });
  return undefined;
}

function reject(server: Server, readIds: readonly number[], reason: RejectedRead["reason"]): void {
  for (const readId of readIds) server.output.rejectedReads.push({ readId, reason });
}

function sendRequest(
  server: Server,
  to: NodeId,
  request: Pick<ReadIndexRequest, "requestId" | "holderId">,
): void {
  server.send({ type: "readIndexRequest", from: server.id, to, term: server.term, ...request });
}

function respond(
  server: Server,
  to: NodeId,
  response: Pick<ReadIndexResponse, "requestId" | "index" | "leaseIndex">,
): void {
  server.send({ type: "readIndexResponse", from: server.id, to, term: server.term, ...response });
}
