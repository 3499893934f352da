// Disks and links that are slow or have stopped. Not in the thesis.
//
// A leader applies only entries that are on its own disk, so its disk delays every client even if
// the followers are fast. Heartbeats need no disk, so no follower would ever replace such a leader.
// Each server therefore measures its writes. A leader steps down if its disk has stalled, and hands
// over to a faster voter if its disk stays slow (preferred-leader.ts).

import type { HeartbeatResponse } from "../data/message.ts";
import type { ServerView } from "./server-view.ts";

/**
 * A disk is slow if `SLOW_WRITES` of its `RECENT_WRITES` latest writes have each taken a heartbeat
 * interval or longer. A throttled disk completes some writes at once, so a fast write proves
 * little.
 */
const SLOW_WRITES = 3;
const RECENT_WRITES = 9;
/** Without further slow writes, a disk counts as slow for this long. */
const SLOW_FOR_MS = 60_000;
/** Limits the time for which the delays of a transfer's target may block writes. */
const MAX_TRANSFER_DELAY_MS = 4_000;

/** `number` is the position of the write among all writes of the server. */
type SlowWrite = { readonly number: number; readonly ms: number };

/** The duration of the latest writes of one server. */
export class DiskSpeed {
  /** The latest slow writes among the recent writes, oldest first. */
  #slowWrites: readonly SlowWrite[] = [];
  #writes = 0;
  #slowSince = 0;
  #measuredAt = 0;

  /** Returns when the pending write counts as stalled, or Infinity if no write is pending. */
  stallDeadline(server: ServerView): number {
    const since = server.durability.waitingSince;
    if (since === undefined) return Number.POSITIVE_INFINITY;
    return since + this.stallMs(server) + server.extensionMs;
  }

  hasStalled(server: ServerView): boolean {
    return server.now >= this.stallDeadline(server);
  }

  /**
   * Returns how long a write may take. With adaptive timing, a disk that is always slow has not
   * stalled: if all disks are that slow, every leader would step down.
   */
  stallMs({ options }: ServerView): number {
    const { adaptive, diskStallMs } = options.timing;
    const latestMs = this.#slowWrites.at(-1)?.ms ?? 0;
    return adaptive ? Math.max(diskStallMs, 2 * latestMs) : diskStallMs;
  }

  /**
   * Returns true while an election waits for this server's vote to reach the disk. That election
   * cannot have failed yet. A new election would end it, and give a slow disk more to write.
   */
  delaysElection(server: ServerView): boolean {
    return server.leaderId === undefined && server.durability.isStoringVote;
  }

  /** Begins the election timeout when a vote is on disk, because its messages leave only then. */
  onVoteStored(server: ServerView): void {
    if (server.leaderId !== undefined || server.role.name === "preCandidate") return;
    const writeMs = server.now - server.electionTimerStarted;
    if (server.electionDeadline !== undefined) server.electionDeadline += writeMs;
    server.electionTimerStarted = server.now;
  }

  /** Measures the oldest pending write, which has just completed. */
  onWritten({ now, durability, options }: ServerView): void {
    this.#writes += 1;
    const [oldest] = this.#slowWrites;
    if (oldest !== undefined && this.#writes - oldest.number >= RECENT_WRITES) {
      this.#slowWrites = this.#slowWrites.slice(1);
    }
    const startedAt = durability.waitingSince ?? now;
    const ms = now - startedAt;
    if (ms < options.timing.heartbeatMs) return;
    if (this.#slowWrites.length === 0) this.#slowSince = startedAt;
    this.#slowWrites = [...this.#slowWrites, { number: this.#writes, ms }].slice(-SLOW_WRITES);
    this.#measuredAt = now;
  }

  /** Returns the shortest of the latest slow writes in whole ms, or undefined for a fast disk. */
  slowWriteMs(now: number): number | undefined {
    const isSlow = this.#slowWrites.length === SLOW_WRITES;
    if (!isSlow || now - this.#measuredAt >= SLOW_FOR_MS) return undefined;
    return Math.round(Math.min(...this.#slowWrites.map(({ ms }) => ms)));
  }

  /** Returns the time for which the disk has been slow, or 0 if it is not slow. */
  slowForMs(now: number): number {
    return this.slowWriteMs(now) === undefined ? 0 : now - this.#slowSince;
  }
}

/** The speed of one peer's disk and link, as its leader measures it with heartbeats. */
export class PeerSpeed {
  #slowWriteMs: number | undefined;
  #roundTripMs = 0;
  /** The heartbeat whose round trip is being measured. */
  #timed: { readonly round: number; readonly sentAt: number } | undefined;

  /** The duration of the peer's writes. Undefined unless the peer reports a slow disk. */
  get slowWriteMs(): number | undefined {
    return this.#slowWriteMs;
  }

  /**
   * The extra time that a leadership transfer to this peer needs. The peer needs a round trip and a
   * write to catch up, and the same again to request votes.
   */
  get transferDelayMs(): number {
    return Math.min(2 * (this.#roundTripMs + (this.#slowWriteMs ?? 0)), MAX_TRANSFER_DELAY_MS);
  }

  onHeartbeatSent(round: number, now: number): void {
    this.#timed ??= { round, sentAt: now };
  }

  /** Returns the round trip that this response ends, or 0 if its heartbeat was not timed. */
  delayOf({ round }: HeartbeatResponse, now: number): number {
    return round === this.#timed?.round ? now - this.#timed.sentAt : 0;
  }

  onHeartbeatResponse({ round, slowWriteMs }: HeartbeatResponse, now: number): void {
    this.#slowWriteMs = slowWriteMs;
    if (this.#timed === undefined || round < this.#timed.round) return;
    // A response to a later round shows that the timed heartbeat was lost, not delayed.
    if (round === this.#timed.round) this.#roundTripMs = now - this.#timed.sentAt;
    this.#timed = undefined;
  }
}
