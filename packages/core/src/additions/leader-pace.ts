// A leader that varies the time between its heartbeats. Not in the thesis, where that time is
// fixed.
//
// Each heartbeat announces when the next one follows, and the followers wait that much longer. A
// leader uses this in two cases:
//
// - It is idle. It sends fewer heartbeats, and most of them request no response. Followers must
//   notice a failed leader quickly, but an idle leader needs nothing from them.
// - It is about to block its event loop. Without the announcement, its followers would elect
//   another leader, and work that always takes longer than an election timeout would never commit.

import { invalid } from "../data/errors.ts";
import type { NodeId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** A leader is idle after this many heartbeats without entries or reads. */
const HEARTBEATS_UNTIL_IDLE = 10;
/** An idle leader sends one heartbeat in place of this many. */
const IDLE_SLOWDOWN = 5;
/** An idle leader requests a response to one in this many heartbeats. */
const HEARTBEATS_PER_ROUND = 4;

/** The part of a leader's state that the pace uses. */
type LeaderView = {
  readonly peers: ReadonlyMap<NodeId, { readonly confirmedRound: number }>;
  readonly reads: { readonly lastRound: number };
  heartbeatDue: number;
};

/** The pace of one leader in one term. */
export class LeaderPace {
  /** When the leader last had work to do. */
  #activeAt: number;
  /** When the leader last started a round that announced slower heartbeats. */
  #idleAt = Number.NEGATIVE_INFINITY;
  /** For how long after `#idleAt` the leader requested no responses. */
  #restMs = 0;
  #expectedPauseMs = 0;

  constructor(now: number) {
    this.#activeAt = now;
  }

  /** The time that the leader adds to its own timeouts and to those of its followers. */
  get expectedPauseMs(): number {
    return this.#expectedPauseMs;
  }

  /** Announces that the leader may send nothing for `ms` milliseconds. */
  expectPause(server: ServerView, leader: LeaderView, ms: number): void {
    if (ms === this.#expectedPauseMs) return;
    this.#expectedPauseMs = ms;
    // The announcement reaches the followers only with a heartbeat.
    leader.heartbeatDue = server.now;
  }

  /** Records that the leader has work to do. An idle leader returns to its usual pace at once. */
  wake(server: ServerView, leader: LeaderView): void {
    if (!server.options.timing.adaptive) return;
    if (this.#isIdle(server)) leader.heartbeatDue = Math.min(leader.heartbeatDue, server.now);
    this.#activeAt = server.now;
  }

  /**
   * Records the start of a heartbeat round, and returns its `nextWithinMs`. An idle leader repeats
   * the round at the usual pace until all peers have responded.
   */
  announceNextHeartbeat(server: ServerView): number {
    if (!this.#isIdle(server)) {
      return Math.ceil(server.options.timing.heartbeatMs + server.extensionMs);
    }
    this.#idleAt = server.now;
    return Math.ceil(idleIntervalMs(server) + server.extensionMs);
  }

  /** Postpones the next heartbeat of an idle leader once all peers have responded to its round. */
  restIfConfirmed(server: ServerView, leader: LeaderView): void {
    if (!this.#isResting(server, leader)) return;
    this.#restUntil(leader, Math.max(leader.heartbeatDue, this.#idleAt + idleIntervalMs(server)));
  }

  /**
   * Returns the `nextWithinMs` of a heartbeat that requests no response, and schedules the next
   * heartbeat. Returns undefined if the leader must start a round instead.
   */
  continueResting(server: ServerView, leader: LeaderView): number | undefined {
    const intervalMs = idleIntervalMs(server);
    const isRoundDue = server.now - this.#idleAt > (HEARTBEATS_PER_ROUND - 0.5) * intervalMs;
    // A leader that was paused may have been replaced. Only responses can show that.
    const wasPaused = server.now - leader.heartbeatDue > server.options.timing.heartbeatMs;
    if (isRoundDue || wasPaused || !this.#isResting(server, leader)) return undefined;
    this.#restUntil(leader, server.now + intervalMs);
    return Math.ceil(intervalMs + server.extensionMs);
  }

  /** Returns `timeoutMs` plus the recent time in which the leader requested no responses. */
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

  /** True if every peer has responded to the round that announced the slower heartbeats. */
  #isResting(server: ServerView, leader: LeaderView): boolean {
    if (!this.#isIdle(server) || this.#idleAt <= this.#activeAt) return false;
    const { lastRound } = leader.reads;
    return [...leader.peers.values()].every(({ confirmedRound }) => confirmedRound === lastRound);
  }
}

/** Throws a `RaftOptionsError` unless `ms` is a valid length of a pause. */
export function checkPause(ms: number): void {
  if (Number.isFinite(ms) && ms >= 0) return;
  throw invalid(`the expected pause is ${ms}`, "pass a number of milliseconds, 0 or more");
}

function idleIntervalMs({ options }: ServerView): number {
  return IDLE_SLOWDOWN * options.timing.heartbeatMs;
}
