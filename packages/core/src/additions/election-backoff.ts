// Longer election timeouts while votes are slow. Not in the thesis.
//
// Raft requires that a vote takes far less time than the election timeout (thesis 3.9). On slow
// disks or links, every candidate would give up before its votes arrive, and no leader would ever
// be elected.
//
// Only a response that arrives late increases the backoff. A missing response does not, so the
// first election after a partition is as fast as any other. The backoff ends with the first commit.

import type { TimeoutNow, VoteRequest, VoteResponse } from "../data/message.ts";
import type { ServerView } from "./server-view.ts";

/** The backoff covers this many times the duration of a vote. */
const SAFETY_FACTOR = 1.5;
/** Limits the growth in one election, so that a single paused voter causes no long timeout. */
const MAX_GROWTH = 3;
const MAX_BACKOFF_MS = 30_000;
const MAX_CAMPAIGNS = 16;

/** An election of this server: when it started, and the backoff at that time. */
type Campaign = { readonly term: number; readonly startedAt: number; readonly backoffMs: number };

/** The time that one server adds to its timeouts, from a slow election until the next commit. */
export class ElectionBackoff {
  #campaigns: readonly Campaign[] = [];
  #ms = 0;
  /** True if this candidate has already postponed its next attempt in favour of another server. */
  #hasYielded = false;

  /** The least time that a candidate waits beyond its election timeout, in whole milliseconds. */
  get ms(): number {
    return this.#ms;
  }

  /** The longest backoff of a candidate. The winner waits as long for its first responses. */
  get longestMs(): number {
    return 1.5 * this.#ms;
  }

  /** Returns `timeoutMs` plus the backoff. `share` is the random number that chose `timeoutMs`. */
  extend(server: ServerView, timeoutMs: number, share: number): number {
    // A response to an earlier request for pre-votes still counts, so a repetition loses nothing.
    if (server.role.name === "preCandidate" || server.leaderId !== undefined) return timeoutMs;
    if (server.role.name === "follower") return timeoutMs + this.#yieldMs + share * this.#ms;
    const backoffMs = this.#ms + share * (this.longestMs - this.#ms);
    return timeoutMs + backoffMs;
  }

  /** Adopts another server's backoff, so that this server waits for the result of the election. */
  adopt(backoffMs = 0): void {
    this.#ms = Math.max(this.#ms, Math.min(Math.ceil(backoffMs), MAX_BACKOFF_MS));
  }

  /** Ends the backoff, because a leader has committed an entry of its term. */
  reset(): void {
    this.#ms = 0;
    this.#campaigns = [];
  }

  onRoleChanged(): void {
    this.#hasYielded = false;
  }

  /** Records that this server starts an election in its current term. */
  onElectionStarted({ term, now }: ServerView): void {
    const campaign = { term, startedAt: now, backoffMs: this.#ms };
    this.#campaigns = [...this.#campaigns, campaign].slice(-MAX_CAMPAIGNS);
  }

  /**
   * Measures the write of the candidate's own vote. Every server that starts an election during
   * that write splits the vote.
   */
  onOwnVoteDurable(server: ServerView): void {
    this.#measure(server, server.term);
  }

  /** Measures a vote or a rejection, even if its election has ended. */
  onVoteResponse(server: ServerView, { term, reason }: VoteResponse): void {
    // A voter that denies its vote because of the leader lease does not respond in the term of the
    // request.
    if (reason !== "hearsLeader") this.#measure(server, term);
  }

  /**
   * Makes a candidate whose log is behind wait longer before its next attempt.
   *
   * Two servers with different configurations may not learn each other's terms. A server that
   * cannot win could then always be a term ahead, and take the vote that the other server needs.
   * The longer wait gives the other server time for two attempts.
   */
  yieldToBetterLog(server: ServerView): void {
    this.#yieldFor(server, server.maxTimeoutMs + this.#yieldMs);
  }

  /**
   * Decides which of two candidates of one term tries again first: the candidate with the lower id,
   * unless its log is behind. While votes are slow, random timeouts alone would split most
   * elections.
   */
  yieldToRival(server: ServerView, rival: VoteRequest): void {
    if (server.role.name !== "candidate" || this.#ms === 0) return;
    const { log } = server;
    const rivalLog = { index: rival.lastLogIndex, term: rival.lastLogTerm };
    const isSameLog = rivalLog.index === log.lastIndex && rivalLog.term === log.lastTerm;
    const isRivalFirst = isSameLog ? rival.from < server.id : log.isAtMostAsUpToDateAs(rivalLog);
    if (isRivalFirst) this.#yieldFor(server, this.#yieldMs);
  }

  /** The wait of a server that yields to a rival. It outlasts the rival's next attempt. */
  get #yieldMs(): number {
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

  /** A vote for a forgotten election took at least as long as the oldest known election. */
  #campaignOf(term: number): Campaign | undefined {
    const [oldest] = this.#campaigns;
    const isForgotten = this.#campaigns.length === MAX_CAMPAIGNS && term < (oldest?.term ?? 0);
    return isForgotten ? oldest : this.#campaigns.find((each) => each.term === term);
  }
}

/** Returns the message with a backoff for its receiver. A backoff of 0 is left out. */
export function withBackoff(
  message: VoteRequest | TimeoutNow,
  backoffMs: number,
): VoteRequest | TimeoutNow {
  return backoffMs > 0 ? { ...message, backoffMs } : message;
}
