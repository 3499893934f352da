// Backs off the election timeout when votes are slow to arrive. This extension isn't part of the
// Raft thesis.
//
// Raft assumes that collecting votes takes much less time than the election timeout (thesis 3.9).
// If slow disks or links break that assumption, every candidate times out before its votes arrive
// and the cluster never elects a leader.
//
// Only late responses increase the backoff. Missing responses don't, so the first election after a
// network partition is as fast as any other. The backoff resets when a leader commits an entry.

import type { TimeoutNow, VoteRequest, VoteResponse } from "../data/message.ts";
import type { ServerView } from "./server-view.ts";

/** The backoff extends the timeout to this multiple of the measured time to get a vote. */
const SAFETY_FACTOR = 1.5;
/**
 * Caps how much the timeout can grow in one election, so that a single paused voter can't inflate
 * it.
 */
const MAX_GROWTH = 3;
const MAX_BACKOFF_MS = 30_000;
const MAX_CAMPAIGNS = 16;

/** An election that this server started, along with the backoff in effect at the time. */
type Campaign = { readonly term: number; readonly startedAt: number; readonly backoffMs: number };

/**
 * Tracks the extra time a server adds to its timeouts from a slow election until the next commit.
 */
export class ElectionBackoff {
  #campaigns: readonly Campaign[] = [];
  #ms = 0;
  /** True if this candidate has already delayed its next attempt to let another server go first. */
  #hasYielded = false;

  /** The minimum time that a candidate adds to its election timeout, in whole milliseconds. */
  get ms(): number {
    return this.#ms;
  }

  /**
   * The maximum time that a candidate adds to its election timeout. A newly elected leader allows
   * the same extra time for its first responses.
   */
  get longestMs(): number {
    return 1.5 * this.#ms;
  }

  /**
   * Returns `timeoutMs` plus the backoff. `share` is the random number used to pick `timeoutMs`.
   */
  extend(server: ServerView, timeoutMs: number, share: number): number {
    // Pre-candidates don't need to back off, because a late response to an earlier pre-vote request
    // still counts after a retry.
    if (server.role.name === "preCandidate" || server.leaderId !== undefined) return timeoutMs;
    if (server.role.name === "follower") return timeoutMs + this.#yieldMs() + share * this.#ms;
    const backoffMs = this.#ms + share * (this.longestMs - this.#ms);
    return timeoutMs + backoffMs;
  }

  /**
   * Raises the backoff to match another server's, so that this server waits long enough for the
   * election to finish.
   */
  adopt(backoffMs = 0): void {
    this.#ms = Math.max(this.#ms, Math.min(Math.ceil(backoffMs), MAX_BACKOFF_MS));
  }

  /** Clears the backoff. Called once a leader has committed an entry from its own term. */
  reset(): void {
    this.#ms = 0;
    this.#campaigns = [];
  }

  onRoleChanged(): void {
    this.#hasYielded = false;
  }

  /** Records the start of an election in the current term, so that its votes can be timed. */
  onElectionStarted({ term, now }: ServerView): void {
    const campaign = { term, startedAt: now, backoffMs: this.#ms };
    this.#campaigns = [...this.#campaigns, campaign].slice(-MAX_CAMPAIGNS);
  }

  /**
   * Measures how long the candidate took to persist its own vote. The timeout needs to cover this
   * write, because any server that starts an election during it will split the vote.
   */
  onOwnVoteDurable(server: ServerView): void {
    this.#measure(server, server.term);
  }

  /** Measures how long a vote response took to arrive, even if the election is already over. */
  onVoteResponse(server: ServerView, { term, reason }: VoteResponse): void {
    // A voter that rejects because of the leader lease responds with its own term rather than the
    // request's, so the response can't be matched to an election.
    if (reason !== "hearsLeader") this.#measure(server, term);
  }

  /**
   * Delays the next attempt of a candidate whose log is behind.
   *
   * Two servers with different configurations may never learn each other's terms. The one that
   * can't win could then stay a term ahead forever and keep taking a vote that the other needs. The
   * delay is long enough for the other server to make two attempts.
   */
  yieldToBetterLog(server: ServerView): void {
    this.#yieldFor(server, server.maxTimeoutMs + this.#yieldMs());
  }

  /**
   * Breaks the tie between two candidates in the same term. The one with the more up-to-date log
   * retries first, or the one with the lower ID if the logs are equal. When votes are slow,
   * randomized timeouts alone aren't enough to prevent repeated split votes.
   */
  yieldToRival(server: ServerView, rival: VoteRequest): void {
    if (server.role.name !== "candidate" || this.#ms === 0) return;
    const { log } = server;
    const rivalLog = { index: rival.lastLogIndex, term: rival.lastLogTerm };
    const isSameLog = rivalLog.index === log.lastIndex && rivalLog.term === log.lastTerm;
    const isRivalFirst = isSameLog ? rival.from < server.id : log.isAtMostAsUpToDateAs(rivalLog);
    if (isRivalFirst) this.#yieldFor(server, this.#yieldMs());
  }

  /** How long to wait when yielding to another candidate. Long enough to cover its next attempt. */
  #yieldMs(): number {
    return 2 * this.longestMs;
  }

  #yieldFor(server: ServerView, ms: number): void {
    if (this.#hasYielded || server.electionDeadline === undefined) return;
    this.#hasYielded = true;
    server.electionDeadline += ms;
  }

  #measure({ now, minTimeoutMs }: ServerView, term: number): void {
    const campaign = this.#campaignOf(term);
    if (campaign === undefined) return;
    const neededMs = SAFETY_FACTOR * (now - campaign.startedAt);
    const limitMs = MAX_GROWTH * (minTimeoutMs + campaign.backoffMs);
    this.adopt(Math.min(neededMs, limitMs) - minTimeoutMs);
  }

  /**
   * Finds the election for `term`. If that election is too old to be remembered, returns the oldest
   * known one, which gives a lower bound on how long the vote took.
   */
  #campaignOf(term: number): Campaign | undefined {
    const [oldest] = this.#campaigns;
    const isForgotten = this.#campaigns.length === MAX_CAMPAIGNS && term < (oldest?.term ?? 0);
    return isForgotten ? oldest : this.#campaigns.find((each) => each.term === term);
  }
}

/** Attaches a backoff to the message for the receiver to adopt. A backoff of 0 is omitted. */
export function withBackoff(
  message: VoteRequest | TimeoutNow,
  backoffMs: number,
): VoteRequest | TimeoutNow {
  return backoffMs > 0 ? { ...message, backoffMs } : message;
}
