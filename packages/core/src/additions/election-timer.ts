// The length of the election timeout. The thesis chooses it at random from a fixed range (3.4).
// This file adds the time that pace.ts and election-backoff.ts have measured, and removes it again
// when there is evidence that the leader has failed.

import { votersOf } from "../data/configuration.ts";
import type { VoteRequest } from "../data/message.ts";
import type { Candidate, Server } from "../state/server.ts";

/** Returns a new election timeout in milliseconds, never less than the configured minimum. */
export function drawElectionTimeout(server: Server): number {
  const { minTimeoutMs, maxTimeoutMs, role, backoff, extensionMs } = server;
  const share = server.options.random();
  const timeoutMs = minTimeoutMs + share * (maxTimeoutMs - minTimeoutMs) + extensionMs;
  // A response to an earlier request for pre-votes still counts, so a repetition loses nothing.
  if (role.name === "preCandidate") return timeoutMs;
  if (role.name === "candidate") return timeoutMs + backoff.drawMs(share);
  if (server.leaderId === undefined) return timeoutMs + backoff.patienceMs + share * backoff.ms;
  // The wait for an idle leader is long already, so its followers save the random part.
  return server.pace.graceMs > 0 ? minTimeoutMs + extensionMs + turnMs(server) : timeoutMs;
}

/**
 * Returns the time until which this server refuses to vote, also for itself. Lease reads depend on
 * it, so neither a later term nor another role ends it earlier. No election timeout ends before it.
 */
export function promiseEnd({ leaderContactAt, minTimeoutMs }: Server): number {
  return (leaderContactAt ?? Number.NEGATIVE_INFINITY) + minTimeoutMs;
}

/**
 * Handles a closed connection to the leader, which has probably ended. The voters campaign as soon
 * as their promise allows. A leader that still runs has two heartbeats to prevent that.
 */
export function onLeaderDisconnected(server: Server): void {
  if (!server.pace.onLeaderDisconnected()) return;
  const afterTwoHeartbeats = server.now + 2 * server.options.timing.heartbeatMs;
  server.electionDeadline = Math.max(promiseEnd(server), afterTwoHeartbeats) + turnMs(server);
}

/**
 * Ends the extension of the timeout after this server has refused a candidate with a shorter log.
 * That candidate receives nothing from the leader either, so the silence is not a delay of this
 * server. Without this rule, the only server that can win might wait for seconds.
 */
export function onLeaderMissedByOther(server: Server): void {
  const { electionDeadline, electionTimerStarted, leaderContactAt } = server;
  if (electionDeadline === undefined || electionTimerStarted !== leaderContactAt) return;
  const usualDeadline = leaderContactAt + server.maxTimeoutMs + server.pace.graceMs;
  server.electionDeadline = Math.min(electionDeadline, Math.max(server.now, usualDeadline));
}

/**
 * Makes a candidate whose log is behind wait longer before its next attempt.
 *
 * Two servers with different configurations may not learn each other's terms. A server that cannot
 * win could then always be a term ahead, and take the vote that the other server needs. The longer
 * wait gives the other server time for two attempts.
 */
export function yieldToBetterLog(server: Server, candidate: Candidate): void {
  yieldFor(server, candidate, server.maxTimeoutMs + server.backoff.patienceMs);
}

/**
 * Decides which of two candidates of one term tries again first: the one with the lower id, unless
 * its log is behind. While votes are slow, random timeouts alone would split most elections.
 */
export function yieldToRival(server: Server, candidate: Candidate, rival: VoteRequest): void {
  const { log, backoff } = server;
  if (backoff.ms === 0) return;
  const rivalLog = { index: rival.lastLogIndex, term: rival.lastLogTerm };
  const isSameLog = rivalLog.index === log.lastIndex && rivalLog.term === log.lastTerm;
  const isRivalFirst = isSameLog ? rival.from < server.id : log.isAtMostAsUpToDateAs(rivalLog);
  if (isRivalFirst) yieldFor(server, candidate, backoff.patienceMs);
}

function yieldFor(server: Server, candidate: Candidate, ms: number): void {
  if (candidate.hasYielded || server.electionDeadline === undefined) return;
  candidate.hasYielded = true;
  server.electionDeadline += ms;
}

/**
 * Returns the wait that lets the followers campaign one after the other, which avoids a split vote.
 * The first follower waits a little too, because the promises of the others may end slightly later.
 */
function turnMs({ id, leaderId, configuration, options }: Server): number {
  const earlier = votersOf(configuration).filter((voter) => voter !== leaderId && voter < id);
  return (earlier.length + 0.2) * options.timing.heartbeatMs;
}
