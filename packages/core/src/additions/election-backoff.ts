// Longer election timeouts while votes are slow, which is not in the thesis. Raft requires that a
// vote takes far less time than the election timeout (thesis 3.9). On slow disks or links, every
// candidate would give up before its votes arrive, and no leader would ever be elected.
//
// Only a response that arrives late increases the backoff. A missing response does not, so the
// first election after a partition is as fast as any other. The backoff ends with the first commit.

/** The backoff covers this many times the duration of a vote. */
const SAFETY_FACTOR = 1.5;
/** Limits the growth in one election, so that a single paused voter causes no long timeout. */
const MAX_GROWTH = 3;
const MAX_BACKOFF_MS = 30_000;
const MAX_CAMPAIGNS = 16;

/** An election of this server: when it started, and the backoff at that time. */
type Campaign = { readonly term: number; readonly startedAt: number; readonly backoffMs: number };

/** The time that one server adds to its timeouts from a slow election until the next commit. */
export class ElectionBackoff {
  readonly #minTimeoutMs: number;
  #campaigns: readonly Campaign[] = [];
  #ms = 0;

  constructor(minTimeoutMs: number) {
    this.#minTimeoutMs = minTimeoutMs;
  }

  /**
   * The least time that a candidate waits for votes beyond its election timeout; whole
   * milliseconds.
   */
  get ms(): number {
    return this.#ms;
  }

  /**
   * The longest random backoff of a candidate. The winner waits as long for its first responses.
   */
  get longestMs(): number {
    return 1.5 * this.#ms;
  }

  /** The wait of a server that leaves the election to another one. It outlasts the next attempt. */
  get patienceMs(): number {
    return 2 * this.longestMs;
  }

  /** Returns the backoff of a candidate for a random `share` from 0 to 1. */
  drawMs(share: number): number {
    return this.#ms + share * (this.longestMs - this.#ms);
  }

  /** Records that this server starts the election of `term` at `now`. */
  onElectionStarted(term: number, now: number): void {
    const campaign = { term, startedAt: now, backoffMs: this.#ms };
    this.#campaigns = [...this.#campaigns, campaign].slice(-MAX_CAMPAIGNS);
  }

  /**
   * Records a vote or refusal in `term`, even if that election has ended. The candidate's own vote
   * counts too: all servers that start an election while it is being written split the vote.
   */
  onVote(term: number, now: number): void {
    const campaign = this.#campaignOf(term);
    if (campaign === undefined) return;
    const neededMs = SAFETY_FACTOR * (now - campaign.startedAt);
    const limitMs = MAX_GROWTH * (this.#minTimeoutMs + campaign.backoffMs);
    this.raiseTo(Math.min(neededMs, limitMs) - this.#minTimeoutMs);
  }

  /** Adopts the backoff of a candidate, so that a voter waits for the result of its vote. */
  raiseTo(backoffMs: number): void {
    this.#ms = Math.max(this.#ms, Math.min(Math.ceil(backoffMs), MAX_BACKOFF_MS));
  }

  /** Ends the backoff: a leader has committed an entry of its term. */
  reset(): void {
    this.#ms = 0;
    if (this.#campaigns.length > 0) this.#campaigns = [];
  }

  /** A vote for an election that is no longer kept took longer than the oldest one that is. */
  #campaignOf(term: number): Campaign | undefined {
    const [oldest] = this.#campaigns;
    const isForgotten = this.#campaigns.length === MAX_CAMPAIGNS && term < (oldest?.term ?? 0);
    return isForgotten ? oldest : this.#campaigns.find((each) => each.term === term);
  }
}
