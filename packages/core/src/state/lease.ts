// The lease that lets a leader serve reads without a heartbeat round. Thesis 6.4.1.
//
// S2 receives a heartbeat from S1, and then refuses to vote for a while. Once a majority has made
// that promise, no other leader can be elected until it ends. So S1 may serve reads from its own
// state.
//
// S1 counts from when it *sent* the heartbeat, and subtracts the maximum clock drift. If it counted
// from the response, a delayed response would extend the lease beyond the promise. S2 could then
// help to elect S3 while S1 still returns old values.
//
// The thesis assumes that all servers have the same election timeout. They differ during every
// change of that setting, so each voter states the length of its promise in its response.

import type { HeartbeatResponse } from "../data/message.ts";
import type { CompleteOptions } from "../data/options.ts";
import { reachedByMajority } from "../data/quorum.ts";
import type { Configuration, NodeId } from "../data/types.ts";

/** Maximum number of rounds whose send time is kept. */
const MAX_ROUNDS = 64;

/**
 * Returns the whole milliseconds after a heartbeat for which a server promises not to vote. Without
 * lease reads it promises nothing, because it would vote at once after a restart.
 */
export function promiseMsOf({ reads, timing }: CompleteOptions): number {
  return reads.lease ? Math.floor(timing.electionTimeoutMs[0]) : 0;
}

/** The lease of one leader in one term. */
export class ReadLease {
  readonly options: CompleteOptions;
  #sent: { readonly round: number; readonly sentAt: number }[] = [];
  /** The end of each server's promise on the leader's clock. */
  readonly #promisedUntil = new Map<NodeId, number>();
  #until = Number.NEGATIVE_INFINITY;
  #isForfeited = false;

  constructor(options: CompleteOptions) {
    this.options = options;
  }

  /** True if no other leader can have been elected up to `now`. */
  isValid(now: number): boolean {
    return now < this.#until;
  }

  /** Records the start of a heartbeat round, which includes the leader's own promise. */
  sent(round: number, sentAt: number): void {
    if (!this.options.reads.lease) return;
    this.#sent.push({ round, sentAt });
    if (this.#sent.length > MAX_ROUNDS) this.#sent.shift();
    this.promised({ from: this.options.id, round, promiseMs: promiseMsOf(this.options) });
  }

  /** Records the promise in a response to a heartbeat. */
  promised(response: Pick<HeartbeatResponse, "from" | "round" | "promiseMs">): void {
    const { from, round, promiseMs } = response;
    const heartbeat = this.#sent.findLast((sent) => sent.round <= round);
    if (heartbeat === undefined || promiseMs === undefined) return;
    // After a suspension, a driver distrusts its clock only for the leader's own timeout.
    const usedMs = Math.min(promiseMs, promiseMsOf(this.options));
    const until = heartbeat.sentAt + usedMs * (1 - this.options.reads.maxClockDrift);
    this.#promisedUntil.set(from, Math.max(until, this.#promisedUntil.get(from) ?? until));
  }

  /** Extends the lease to the time up to which a majority has promised. */
  renew(configuration: Configuration): void {
    if (this.#isForfeited || this.#promisedUntil.size === 0) return;
    const until = reachedByMajority(configuration, (voter) => this.#promisedUntil.get(voter) ?? 0);
    if (until > 0) this.#until = Math.max(this.#until, until);
  }

  /** Ends the lease after a change of configuration, because another majority decides now. */
  restart(): void {
    this.#sent = [];
    this.#promisedUntil.clear();
    this.#until = Number.NEGATIVE_INFINITY;
  }

  /** Ends the lease for the rest of the term: the target of a transfer may campaign at any time. */
  forfeit(): void {
    this.#isForfeited = true;
    this.restart();
  }
}
