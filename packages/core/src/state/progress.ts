// A leader's view of one peer's log: nextIndex and matchIndex (thesis 3.5), and the window of
// entries in flight (thesis 10.2.2).

import { PeerSilence } from "../additions/adaptive-timeouts.ts";
import { PeerStore } from "../additions/incarnations.ts";
import { PeerLag } from "../additions/peer-lag.ts";
import type { ServerView } from "../additions/server-view.ts";
import { PeerSpeed } from "../additions/slow-hardware.ts";
import { assert } from "../data/errors.ts";
import { type HeartbeatResponse, maxEntriesPerMessage } from "../data/message.ts";
import type { LimitOptions } from "../data/options.ts";

/** How a leader sends to a peer. */
export type ReplicationMode =
  /** Searches for the last matching entry, with one message at a time. */
  | "probe"
  /** Streams entries without waiting for each response. */
  | "replicate"
  /** Sends no entries until the peer has installed a snapshot. */
  | "snapshot";

type Inflight = { readonly lastIndex: number; readonly bytes: number };

type InitialProgress = {
  readonly nextIndex: number;
  readonly now: number;
  readonly sinceRound: number;
};

/** A leader's view of one peer, for one term of the leader and one membership of the peer. */
export class Progress {
  mode: ReplicationMode = "probe";
  /** The peer's log is known to match and to be durable up to this index. It never decreases. */
  matchIndex = 0;
  /** The index of the next entry to send. Always above matchIndex. */
  nextIndex: number;
  /** The highest commit index that was sent to the peer. */
  sentCommit = 0;
  /** The time of the peer's last response. */
  lastContact: number;
  /** False while `lastContact` is only the time at which this record began. */
  hasResponded = false;
  /** True if the connection to the peer has closed since its last response. */
  isDisconnected = false;
  /** Responses to rounds up to this number belong to an earlier membership of the peer. */
  readonly sinceRound: number;
  /** The highest heartbeat round that the peer has echoed. */
  confirmedRound = 0;
  /** True while the driver reads old entries for this peer. */
  logReadPending = false;
  /** Unacknowledged messages with entries, oldest first. */
  #inflight: Inflight[] = [];
  #inflightBytes = 0;
  /** True while a probe is unacknowledged. */
  #probeOutstanding = false;
  /** True until the first response to a heartbeat in each heartbeat interval. */
  #mayProbe = true;

  // Additions to the thesis.
  readonly lag: PeerLag = new PeerLag();
  readonly silence: PeerSilence = new PeerSilence();
  readonly speed: PeerSpeed = new PeerSpeed();
  readonly store: PeerStore = new PeerStore();

  constructor({ nextIndex, now, sinceRound }: InitialProgress) {
    this.nextIndex = nextIndex;
    this.sinceRound = sinceRound;
    // CheckQuorum must not depose the leader before a new peer could respond.
    this.lastContact = now;
  }

  /** Returns a new progress for the same peer, which has lost its log. */
  restarted({ log, now }: ServerView): Progress {
    return new Progress({ nextIndex: log.lastIndex + 1, now, sinceRound: this.confirmedRound });
  }

  /** Returns since when the leader has waited for a response of this peer. */
  silentSince(server: ServerView): number {
    return this.silence.since(server, this.lastContact);
  }

  /** True if the peer has been silent for less than the maximum election timeout. */
  isResponsive(server: ServerView): boolean {
    return server.now - this.silentSince(server) < server.maxTimeoutMs + server.extensionMs;
  }

  /** Records a response of any type. */
  onContact(now: number): void {
    this.lastContact = now;
    this.hasResponded = true;
    this.isDisconnected = false;
    this.silence.onResponse();
  }

  onHeartbeatSent(server: ServerView, round: number): void {
    this.silence.onHeartbeatSent(server);
    this.speed.onHeartbeatSent(round, server.now);
  }

  /** Allows one more probe, because the last probe or the last entries may have been lost. */
  allowProbe(): void {
    this.#mayProbe = true;
  }

  /**
   * Records a response, and returns true if a probe may follow. Reads start thousands of rounds in
   * a second, and each would otherwise probe for entries that are merely on their way.
   */
  onHeartbeatResponse(message: HeartbeatResponse, now: number): boolean {
    this.confirmedRound = Math.max(this.confirmedRound, message.round);
    this.speed.onHeartbeatResponse(message, now);
    if (!this.#mayProbe) return false;
    this.#mayProbe = false;
    this.#probeOutstanding = false;
    return true;
  }

  /**
   * Returns the last index, up to `lastIndex`, that the next message may contain. A limit on bytes
   * is not enough: a storage counts only the data, so any number of tiny entries would fit.
   */
  lastIndexToSend(lastIndex: number): number {
    return Math.min(lastIndex, this.nextIndex + maxEntriesPerMessage - 1);
  }

  get inflightMessages(): number {
    return this.#inflight.length;
  }

  get inflightBytes(): number {
    return this.#inflightBytes;
  }

  /**
   * True while no entries may be sent. The window is full, or the leader waits for a probe, a read
   * from storage or a snapshot.
   */
  isPaused(limits: LimitOptions): boolean {
    if (this.logReadPending || this.mode === "snapshot") return true;
    if (this.mode === "probe") return this.#probeOutstanding;
    return (
      this.#inflight.length >= limits.maxInflightMessages ||
      this.#inflightBytes >= limits.maxInflightBytes
    );
  }

  /** Records that entries up to `lastIndex` were sent; nextIndex - 1 for an empty append. */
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

  /**
   * Records an acknowledged index, and returns true if matchIndex has increased. Delayed and
   * repeated responses have no effect.
   */
  onAccepted(matchIndex: number): boolean {
    const hasIncreased = matchIndex > this.matchIndex;
    this.matchIndex = Math.max(this.matchIndex, matchIndex);
    this.nextIndex = Math.max(this.nextIndex, this.matchIndex + 1);
    this.#freeUpTo(this.matchIndex);
    // A response below matchIndex is delayed, and does not belong to the current probe.
    if (this.mode !== "replicate" && matchIndex >= this.matchIndex) {
      this.#enter("replicate", this.matchIndex + 1);
    }
    return hasIncreased;
  }

  /**
   * Moves nextIndex back after the peer rejected the position `rejectedIndex`. `resumeAfter` is the
   * last position that may match. Returns false if the rejection is outdated.
   */
  onRejected(rejectedIndex: number, resumeAfter: number): boolean {
    if (rejectedIndex <= this.matchIndex) return false;
    // Only one probe is pending, so a rejection of another position is outdated.
    if (this.mode === "probe" && rejectedIndex !== this.nextIndex - 1) return false;
    this.#enter("probe", Math.max(this.matchIndex, Math.min(resumeAfter, rejectedIndex - 1)) + 1);
    return true;
  }

  /** Stops sending entries until the peer has installed a snapshot. */
  awaitSnapshot(): void {
    this.#enter("snapshot", this.nextIndex);
  }

  /** Changes the mode, and forgets the messages in flight. */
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
