// Lets a leader vary its heartbeat interval. This extension isn't part of the Raft thesis, where
// the interval is fixed.
//
// Each heartbeat announces when the next one is due, and followers extend their election timeouts
// to match. The leader uses this in two situations:
//
// - When it's idle, it sends fewer heartbeats and doesn't ask for a response to most of them.
//   Followers still need to detect a failed leader quickly, but an idle leader doesn't need
//   anything from them.
// - When it's about to block its event loop, it warns its followers first. Otherwise they would
//   elect a new leader, and work that always takes longer than an election timeout could never be
//   committed.

import { invalid } from "../data/errors.ts";
import type { NodeId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** A leader counts as idle after this many heartbeat intervals without new entries or reads. */
const HEARTBEATS_UNTIL_IDLE = 10;
/** The heartbeat interval is multiplied by this factor while the leader is idle. */
const IDLE_SLOWDOWN = 5;
/** An idle leader only asks for a response once in this many heartbeats. */
const HEARTBEATS_PER_ROUND = 4;

/** The subset of leader state that heartbeat pacing needs. */
type LeaderView = {
  readonly peers: ReadonlyMap<NodeId, { readonly confirmedRound: number }>;
  readonly reads: { readonly lastRound: number };
  heartbeatDue: number;
};

/** Controls how often a leader sends heartbeats. Each term gets a new instance. */
export class LeaderPace {
  /** When the leader last had work to do. */
  #activeAt: number;
  /** When the leader last started a round that announced the slower, idle interval. */
  #idleAt = Number.NEGATIVE_INFINITY;
  /** How long after `#idleAt` the leader went without asking for responses. */
  #restMs = 0;
  #expectedPauseMs = 0;

  constructor(now: number) {
    this.#activeAt = now;
  }

  /** The announced pause, which the leader adds to both its own timeouts and its followers'. */
  get expectedPauseMs(): number {
    return this.#expectedPauseMs;
  }

  /** Warns followers that the leader may not send anything for `ms` milliseconds. */
  expectPause(server: ServerView, leader: LeaderView, ms: number): void {
    if (ms === this.#expectedPauseMs) return;
    this.#expectedPauseMs = ms;
    // The announcement is carried by heartbeats, so send one right away.
    leader.heartbeatDue = server.now;
  }

  /**
   * Records that the leader has work to do. If it was idle, it returns to the normal heartbeat
   * interval immediately.
   */
  wake(server: ServerView, leader: LeaderView): void {
    if (!server.options.timing.adaptive) return;
    if (this.#isIdle(server)) leader.heartbeatDue = Math.min(leader.heartbeatDue, server.now);
    this.#activeAt = server.now;
  }

  /**
   * Records the start of a heartbeat round and returns the `nextWithinMs` to announce. An idle
   * leader keeps sending rounds at the normal interval until every peer has responded.
   */
  announceNextHeartbeat(server: ServerView): number {
    if (!this.#isIdle(server)) {
      return Math.ceil(server.options.timing.heartbeatMs + server.extensionMs);
    }
    this.#idleAt = server.now;
    return Math.ceil(idleIntervalMs(server) + server.extensionMs);
  }

  /**
   * Postpones an idle leader's next heartbeat once every peer has acknowledged the latest round.
   */
  restIfConfirmed(server: ServerView, leader: LeaderView): void {
    if (!this.#isResting(server, leader)) return;
    this.#restUntil(leader, Math.max(leader.heartbeatDue, this.#idleAt + idleIntervalMs(server)));
  }

  /**
   * Schedules the next idle heartbeat, and returns the `nextWithinMs` for a heartbeat that doesn't
   * ask for a response. Returns undefined if the leader needs to start a full round instead.
   */
  continueResting(server: ServerView, leader: LeaderView): number | undefined {
    const intervalMs = idleIntervalMs(server);
    const isRoundDue = server.now - this.#idleAt > (HEARTBEATS_PER_ROUND - 0.5) * intervalMs;
    // If the leader was paused, it may have been replaced in the meantime, and it can only find out
    // by asking for responses.
    const wasPaused = server.now - leader.heartbeatDue > server.options.timing.heartbeatMs;
    if (isRoundDue || wasPaused || !this.#isResting(server, leader)) return undefined;
    this.#restUntil(leader, server.now + intervalMs);
    return Math.ceil(intervalMs + server.extensionMs);
  }

  /** Extends `timeoutMs` by any recent period in which the leader wasn't asking for responses. */
  includeRest(server: ServerView, timeoutMs: number): number {
    const wasResting = server.now < this.#idleAt + this.#restMs + timeoutMs;
    return wasResting ? timeoutMs + this.#restMs : timeoutMs;
  }

  #restUntil(leader: LeaderView, dueAt: number): void {
    leader.heartbeatDue = dueAt;
    this.#restMs = Math.ceil(dueAt - this.#idleAt);
  }

  #isIdle({ options, now }: ServerView): boolean {
    const { adaptive, heartbeatMs } = options.timing;
    if (!adaptive) return false;
    return now - this.#activeAt >= HEARTBEATS_UNTIL_IDLE * heartbeatMs;
  }

  /** Returns true if every peer has acknowledged the round that announced the idle interval. */
  #isResting(server: ServerView, leader: LeaderView): boolean {
    if (!this.#isIdle(server) || this.#idleAt <= this.#activeAt) return false;
    const { lastRound } = leader.reads;
    return [...leader.peers.values()].every(({ confirmedRound }) => confirmedRound === lastRound);
  }
}

/** Throws a `RaftOptionsError` unless `ms` is a finite, non-negative duration. */
export function checkPause(ms: number): void {
  if (Number.isFinite(ms) && ms >= 0) return;
  throw invalid(
    `invalid pause duration: ${ms}`,
    "pass a finite, non-negative number of milliseconds",
  );
}

function idleIntervalMs({ options }: ServerView): number {
  return IDLE_SLOWDOWN * options.timing.heartbeatMs;
}
