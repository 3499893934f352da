// Linearizable reads without writing to the log (ReadIndex). Thesis 6.4.
//
// S1 leads and is cut off. S2 is elected and commits x = 2. If S1 responded from its own state, it
// would return x = 1 after that write has completed. So a leader takes three steps for a read:
//
// 1. It notes its commit index, the read index.
// 2. It sends heartbeats. Responses from a majority prove that it still led when the read arrived.
// 3. It responds once the state machine has applied the read index.
//
// A follower requests the read index from its leader, and takes step 3 itself. If the two are a
// majority, the request replaces step 2: see `isConfirmedByRequest`.
//
// A confirmed read can leave a lease, under which later reads need none of these messages: see
// additions/read-leases.ts.

import { isFromOtherStore } from "../additions/incarnations.ts";
import type { ReadIndexRequest, ReadIndexResponse } from "../data/message.ts";
import { reachedByMajority, tallyOfMajority } from "../data/quorum.ts";
import type { IgnoredReason, ReadIndexResult, RejectedRead } from "../data/ready.ts";
import type { NodeId } from "../data/types.ts";
import { type Leader, progressOf } from "../state/roles.ts";
import type { Server } from "../state/server.ts";

/** A follower doubles its wait for a read index after each slow request, up to this time. */
const MAX_WAIT_MS = 10_000;

type NewRead = { readonly readId: number; readonly forward: boolean; readonly lease: boolean };

/**
 * Queues a read. Only a heartbeat round that starts after this call can confirm it. A follower
 * accepts the read only with `forward`.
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
 * Returns the read index for a read that arrives now. Returns undefined until an entry of this term
 * is committed, because until then the leader's commit index may be behind that of its predecessor.
 */
export function readIndex(server: Server, leader: Leader): number | undefined {
  return server.commitIndex >= leader.termStartIndex ? server.commitIndex : undefined;
}

/** Releases the reads of all rounds that a majority has confirmed. */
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

// Reads at a follower.

/**
 * Requests a read index for new reads. Rejects reads after a timeout or a change of leader. Called
 * once per turn.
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
 * Repeats the pending request after a heartbeat from the leader, in case the request or its
 * response was lost. The repetition asks for no lease, which would have expired by now.
 */
export function repeatReadRequest(server: Server): void {
  const { request, leaderId } = server.forwardedReads;
  if (request === undefined || leaderId !== server.leaderId || leaderId === undefined) return;
  if (server.now - request.sentAt < server.options.timing.heartbeatMs) return;
  request.sentAt = server.now;
  sendRequest(server, leaderId, { requestId: request.requestId });
}

/** Responds to a follower's request for a read index, or queues it for the next heartbeat round. */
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
  // The follower may ask because the heartbeats of an idle leader are too rare for its stale reads.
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
 * Returns true if a request proves all that a heartbeat round would. Not in the thesis.
 *
 * A round shows that a majority was still in the leader's term after the read began. A later leader
 * needs a vote from that majority, so it had committed nothing by then. The follower has sent its
 * request after its reads began, and the leader handles it later still. So if both were in this
 * term, they count as two confirmations, which among three voters are the majority.
 *
 * A late or repeated request proves the same, because no read joins a request that was sent. But it
 * proves nothing about any other read, which may have begun after the request left.
 */
function isConfirmedByRequest(server: Server, request: ReadIndexRequest): boolean {
  if (request.term !== server.term) return false;
  // The lost store may have voted for a later leader, and the new store would not know.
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

/** Sends a follower its read index, and a lease if it has asked for one and may have it. */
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
 * Confirms the reads of a request. The response is valid in any term, because no later leader had
 * been elected when those reads began.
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
  // This server may lead a later term by now, and a follower's lease is not safe for a leader.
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
