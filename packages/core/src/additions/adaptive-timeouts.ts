// Adaptive timeouts, which are not in the thesis. Short fixed timeouts replace a failed leader
// quickly, but they depose healthy leaders on an overloaded machine. So timeouts are extended after
// repeated delays, and by the time that the leader announces. No timeout is ever shorter than the
// configured minimum, on which lease reads depend.

import type { TimingOptions } from "../data/options.ts";

/** A delay counts for this long. */
const WINDOW_MS = 10_000;
const MAX_DELAYS = 16;
/**
 * Timeouts cover a delay of this many times the measured one: the longest delays of a busy machine
 * far exceed the frequent ones.
 */
const SAFETY_FACTOR = 8;
const MAX_EXTENSION_MS = 2_000;
/** Limits the time that a leader announces: a faulty leader must not prevent its replacement. */
const MAX_GRACE_MS = 60_000;
/** Commits that are less than this share of a heartbeat apart form a stream. */
const STREAM_SHARE = 0.1;
/** A commit of this size belongs to a stream too: large batches are slow, but more will follow. */
const STREAM_BYTES = 16 * 1024;

type LeaderContact = {
  /** The time since the previous message of a leader. */
  readonly sinceMs: number;
  readonly term: number;
  /** The time until the next heartbeat. Undefined if the message does not announce it. */
  readonly nextWithinMs: number | undefined;
};

/** The delays that one server has measured, and the time that it adds to its timeouts. */
export class Pace {
  readonly options: TimingOptions;
  /** The longest recent delays, longest first. */
  #delays: readonly { readonly ms: number; readonly endedAt: number }[] = [];
  #contactTerm: number | undefined;
  #committedAt = Number.NEGATIVE_INFINITY;
  #graceMs = 0;
  #isDisconnected = false;
  /** True if a second wait was granted since the leader's last message. */
  #hasResumed = false;
  /** The time from which a leader sends its commit index in messages of their own. */
  announceAt: number = Number.NEGATIVE_INFINITY;

  constructor(timing: TimingOptions) {
    this.options = timing;
  }

  /** True if the connection to the leader has closed since its last message. */
  get isDisconnected(): boolean {
    return this.#isDisconnected;
  }

  /**
   * The time by which the leader's next heartbeat may be later than this server's own `heartbeatMs`
   * suggests: the leader is idle, overloaded, or configured differently.
   */
  get graceMs(): number {
    return this.#isDisconnected ? 0 : this.#graceMs;
  }

  /**
   * Records that a timer or a message is `ms` late at `now`. Delays that overlap have one cause,
   * and count as one.
   */
  observe(ms: number, now: number): void {
    if (!this.options.adaptive || this.#extensionFor(ms) === 0) return;
    const recent = this.#delays.filter(({ endedAt }) => now - endedAt < WINDOW_MS);
    const overlapping = recent.filter(({ endedAt }) => endedAt > now - ms);
    const latest = { ms: Math.max(ms, ...overlapping.map((delay) => delay.ms)), endedAt: now };
    const all = [latest, ...recent.filter((delay) => !overlapping.includes(delay))];
    this.#delays = all.toSorted((a, b) => b.ms - a.ms).slice(0, MAX_DELAYS);
  }

  /**
   * Returns the time to add to timeouts. It follows the second longest recent delay: a single pause
   * predicts no further ones.
   */
  extensionMs(now: number): number {
    if (this.#delays.length < 2) return 0;
    const [, second] = this.#delays.filter(({ endedAt }) => now - endedAt < WINDOW_MS);
    return second === undefined ? 0 : this.#extensionFor(second.ms);
  }

  /** Records a message of the leader. */
  onLeaderContact({ sinceMs, term, nextWithinMs }: LeaderContact, now: number): void {
    const { adaptive, heartbeatMs } = this.options;
    // The time between two leaders is no delay.
    if (term === this.#contactTerm) this.observe(sinceMs - heartbeatMs - this.#graceMs, now);
    if (adaptive) this.#contactTerm = term;
    if (nextWithinMs !== undefined) {
      this.#graceMs = Math.min(Math.max(0, nextWithinMs - Math.ceil(heartbeatMs)), MAX_GRACE_MS);
    }
    this.#isDisconnected = false;
    this.#hasResumed = false;
  }

  /** Records that the connection to the leader has closed. Returns true if that ends the wait. */
  onLeaderDisconnected(): boolean {
    if (!this.options.adaptive || this.#isDisconnected) return false;
    this.#isDisconnected = true;
    return true;
  }

  /**
   * Returns true if a late election timer should be restarted instead of starting an election.
   *
   * A late timer means that this process was paused. If the leader runs on the same host, it was
   * paused too and has not failed. The second wait is granted once for each message of the leader.
   */
  grantSecondWait(lateMs: number): boolean {
    const wasPaused = this.options.adaptive && lateMs > this.options.heartbeatMs;
    if (!wasPaused || this.#hasResumed || this.#isDisconnected) return false;
    this.#hasResumed = true;
    return true;
  }

  /**
   * Records a commit of the leader. Within a stream, the next entries carry the commit index at no
   * cost. This also applies with fixed timing.
   */
  onCommit(now: number, sizeBytes: number): void {
    // Commits of one moment count as one.
    if (now === this.#committedAt) return;
    const gapMs = STREAM_SHARE * this.options.heartbeatMs;
    const isStream = now - this.#committedAt < gapMs || sizeBytes >= STREAM_BYTES;
    this.announceAt = isStream ? now + gapMs : now;
    this.#committedAt = now;
  }

  #extensionFor(delayMs: number): number {
    const [minTimeout] = this.options.electionTimeoutMs;
    return Math.min(MAX_EXTENSION_MS, Math.max(0, SAFETY_FACTOR * delayMs - minTimeout));
  }
}
