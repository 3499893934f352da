// A leader's view of one peer's log, and flow control. Thesis 3.5 (nextIndex, matchIndex), 10.2.1 (pipelining).

import { assert } from "../data/errors.ts";
import type { LimitOptions } from "../data/options.ts";

type Inflight = { readonly lastIndex: number; readonly bytes: number };

/** The initial values of a {@link Progress}. */
type Beginning = { readonly nextIndex: number; readonly now: number; readonly sinceRound: number };

/** A leader's view of one peer, for one term of the leader and one membership of the peer. */
export class Progress {
  mode: ReplicationMode = "probe";
  /** Highest index up to which the peer's log is known to match and to be durable. Never decreases. */
  matchIndex = 0;
  /** The next entry to send. Always above matchIndex. */
  nextIndex: number;
  /** The highest commit index that was sent to the peer. */
  sentCommit = 0;
  /** Time of the peer's last response, in the caller's milliseconds. */
  lastContact: number;
  /** With adaptive timing: when the first heartbeat after the peer's last response was sent. */
  awaitedSince: number | undefined;
  /** True if the connection to the peer has closed since its last response. */
  isDisconnected = false;
  /** The latest heartbeat round at creation. Responses to it or to earlier rounds belong to an earlier membership. */
  readonly sinceRound: number;
  /** Highest heartbeat round that the peer has echoed. */
  confirmedRound = 0;
  /** The duration of the peer's writes, if it reports a slow disk. */
  slowWriteMs: number | undefined;
  /** The latest measured time from a heartbeat to its response, in milliseconds. */
  roundTripMs = 0;
  /** The incarnation of the peer; undefined before its first response, and for a server without one. */
  incarnation: string | undefined;
  /** The unexpected incarnation in the peer's latest mismatched response. */
  mismatchedIncarnation: string | undefined;
  /** Time of the last response with an unexpected incarnation, in the caller's milliseconds. */
  mismatchSeenAt: number = Number.NEGATIVE_INFINITY;
  /** True while the driver reads old entries for this peer. */
  logReadPending = false;
  /** Unacknowledged messages with entries, oldest first. */
  #inflight: Inflight[] = [];
  #inflightBytes = 0;
  /** In probe mode: true while a message is unacknowledged. The response to a heartbeat resets it. */
  #probeOutstanding = false;
  /** The heartbeat whose round trip is being measured. */
  #timed: { readonly round: number; readonly sentAt: number } | undefined;

  constructor({ nextIndex, now, sinceRound }: Beginning) {
    this.nextIndex = nextIndex;
    this.sinceRound = sinceRound;
    // CheckQuorum must not depose the leader before a new peer could respond.
    this.lastContact = now;
  }

  /** Time from the peer's last valid response to the last one with an unexpected incarnation; 0 if a valid one came later. */
  get replacedForMs(): number {
    return Math.max(0, this.mismatchSeenAt - this.lastContact);
  }

  /** Starts to measure a round trip, unless a measurement is in progress. */
  onRoundSent(round: number, now: number): void {
    this.#timed ??= { round, sentAt: now };
  }

  /** Ends the measurement. A later round shows that the heartbeat was lost, which is no delay. */
  onRoundConfirmed(round: number, now: number): void {
    if (this.#timed === undefined || round < this.#timed.round) return;
    if (round === this.#timed.round) {
      this.roundTripMs = now - this.#timed.sentAt;
    }
    this.#timed = undefined;
  }

  get inflightMessages(): number {
    return this.#inflight.length;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  /** True while no entries may be sent: a probe, a read from storage or a snapshot is pending, or the window is full. */
  isPaused(limits: LimitOptions): boolean {
    if (this.logReadPending || this.mode === "snapshot") return true;
    if (this.mode === "probe") return this.#probeOutstanding;
    return (
      this.#inflight.length >= limits.maxInflightMessages ||
      this.#inflightBytes >= limits.maxInflightBytes
    );
  }

  /** Records that entries up to `lastIndex` were sent (`bytes` 0 and `lastIndex` = nextIndex - 1 for an empty append). */
  onSent(lastIndex: number, bytes: number): void {
    if (this.mode === "probe") {
      this.#probeOutstanding = true;
      return;
    }
    if (lastIndex < this.nextIndex) return;
    this.#inflight.push({ lastIndex, bytes });
    this.#inflightBytes += bytes;
    this.nextIndex = lastIndex + 1;
  }

  /** Records an acknowledged index. Delayed and repeated responses have no effect. Returns true if matchIndex increased. */
  onAccepted(matchIndex: number): boolean {
    const rose = matchIndex > this.matchIndex;
    this.matchIndex = Math.max(this.matchIndex, matchIndex);
    this.nextIndex = Math.max(this.nextIndex, this.matchIndex + 1);
    this.#freeUpTo(this.matchIndex);
    // A response below matchIndex is a delayed one, not the response to the current probe.
    if (this.mode !== "replicate" && matchIndex >= this.matchIndex)
      this.#enter("replicate", this.matchIndex + 1);
    return rose;
  }

  /**
   * Moves nextIndex back after the peer rejected the position `refusedIndex`. `resumeAfter` is the last position that may match.
   * Returns false if the rejection is outdated.
   */
  onRejected(refusedIndex: number, resumeAfter: number): boolean {
    if (refusedIndex <= this.matchIndex) return false;
    // Only one probe is pending, so a rejection of another position is outdated.
    if (this.mode === "probe" && refusedIndex !== this.nextIndex - 1) return false;
    this.#enter("probe", Math.max(this.matchIndex, Math.min(resumeAfter, refusedIndex - 1)) + 1);
    return true;
  }

  /** Allows another probe after the response to a heartbeat, because the last one may have been lost. */
  onHeartbeatAnswered(): void {
    this.#probeOutstanding = false;
  }

  /** Stops sending entries until the peer has installed a snapshot. */
  needsSnapshot(): void {
    this.#enter("snapshot", this.nextIndex);
  }

  /** Changes the mode, and forgets the messages that are under way. */
  #enter(mode: ReplicationMode, nextIndex: number): void {
    assert(
      nextIndex > this.matchIndex,
      () => `nextIndex ${nextIndex} is not above matchIndex ${this.matchIndex}`,
    );
    this.mode = mode;
    this.nextIndex = nextIndex;
    this.#probeOutstanding = false;
    this.#inflight = [];
    this.#inflightBytes = 0;
  }

  #freeUpTo(index: number): void {
    while (this.#inflight[0] !== undefined && this.#inflight[0].lastIndex <= index) {
      this.#inflightBytes -= this.#inflight[0].bytes;
      this.#inflight.shift();
    }
  }
}

/** How a leader sends to a peer: searching for the match point, streaming, or waiting for a snapshot. */
export type ReplicationMode = "probe" | "replicate" | "snapshot";
