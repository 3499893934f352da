// Adaptive timing, which is not in the thesis. Short fixed timeouts replace a failed leader quickly, but they keep an idle cluster
// busy and depose healthy leaders on an overloaded machine. So timeouts are extended after repeated delays, and an idle leader
// announces slower heartbeats. No timeout is ever shorter than the configured minimum, on which lease reads depend.

import type { TimingOptions } from "./options.ts";

/** A delay counts for this long. */
const WINDOW_MS = 10_000;
const MAX_DELAYS = 16;
/** Timeouts cover a delay of this many times the measured one: the longest delays of a busy machine far exceed the frequent ones. */
const SAFETY_FACTOR = 8;
const MAX_EXTENSION_MS = 2_000;
/** A leader is idle after this many heartbeats without entries or reads, and then sends one in place of as many. */
const IDLE_HEARTBEATS = 10;
/** Commits that are less than this share of a heartbeat apart form a stream. */
const STREAM_SHARE = 0.1;

type LeaderContact = {
  readonly sinceMs: number;
  readonly term: number;
  readonly graceMs: number | undefined;
};

/** The delays that one server has measured, and the time that it adds to its timeouts. */
export class Pace {
  readonly options: TimingOptions;
  /** The longest recent delays, longest first. */
  #delays: readonly { readonly ms: number; readonly endedAt: number }[] = [];
  #contactTerm: number | undefined;
  #committedAt = Number.NEGATIVE_INFINITY;
  /** The time from which a leader sends its commit index in messages of their own. */
  announceAt: number = Number.NEGATIVE_INFINITY;
  /** The time that the leader's last heartbeat asked this server to add to its election timeout. */
  graceMs = 0;
  /** True if the connection to the leader has closed since its last message. */
  isDisconnected = false;
  /** True if the election timer was restarted since the leader's last message, because this process was paused. */
  hasResumed = false;

  constructor(timing: TimingOptions) {
    this.options = timing;
  }

  /** The interval between the heartbeats of an idle leader. */
  get idleMs(): number {
    return IDLE_HEARTBEATS * this.options.heartbeatMs;
  }

  /** Records that a timer or a message is `ms` late at `now`. Delays that overlap have one cause, and count as one. */
  observe(ms: number, now: number): void {
    if (!this.options.adaptive || this.#extensionFor(ms) === 0) return;
    const recent = this.#delays.filter(({ endedAt }) => now - endedAt < WINDOW_MS);
    const overlapping = recent.filter(({ endedAt }) => endedAt > now - ms);
    const latest = { ms: Math.max(ms, ...overlapping.map((delay) => delay.ms)), endedAt: now };
    const all = [latest, ...recent.filter((delay) => !overlapping.includes(delay))];
    this.#delays = all.toSorted((a, b) => b.ms - a.ms).slice(0, MAX_DELAYS);
  }

  /** Returns the time to add to timeouts. It follows the second longest recent delay: a single pause predicts no further ones. */
  extensionMs(now: number): number {
    if (this.#delays.length < 2) return 0;
    const [, second] = this.#delays.filter(({ endedAt }) => now - endedAt < WINDOW_MS);
    return second === undefined ? 0 : this.#extensionFor(second.ms);
  }

  /** Records a message of the leader of `term`, `sinceMs` after the previous one. Only heartbeats set the grace. */
  onLeaderContact({ sinceMs, term, graceMs = this.graceMs }: LeaderContact, now: number): void {
    // The time between two leaders is no delay.
    if (term === this.#contactTerm)
      this.observe(sinceMs - this.options.heartbeatMs - this.graceMs, now);
    if (this.options.adaptive) this.#contactTerm = term;
    // A faulty leader must not prevent its replacement.
    this.graceMs = Math.min(graceMs, this.idleMs + MAX_EXTENSION_MS);
    this.isDisconnected = false;
    this.hasResumed = false;
  }

  /** Records a commit of the leader. Within a stream, the next entries carry the commit index at no cost; also with fixed timing. */
  onCommit(now: number): void {
    // Commits of one moment count as one.
    if (now === this.#committedAt) return;
    const gapMs = STREAM_SHARE * this.options.heartbeatMs;
    this.announceAt = now - this.#committedAt < gapMs ? now + gapMs : now;
    this.#committedAt = now;
  }

  #extensionFor(delayMs: number): number {
    const [minTimeout] = this.options.electionTimeoutMs;
    return Math.min(MAX_EXTENSION_MS, Math.max(0, SAFETY_FACTOR * delayMs - minTimeout));
  }
}
