// Disks that are slow or have stopped, which the thesis does not treat. A leader applies only
// entries that are on its own disk, so its disk delays every client even if the followers are fast.
// Heartbeats need no disk, so no follower would ever replace such a leader.

import type { TimingOptions } from "../data/options.ts";
import type { Leader, Server } from "../state/server.ts";

/**
 * A disk is slow if `SLOW_WRITES` of its `RECENT_WRITES` latest writes have each taken a heartbeat
 * interval or longer. A throttled disk completes some writes at once, which proves little.
 */
const SLOW_WRITES = 3;
const RECENT_WRITES = 9;
/** Without further slow writes, a disk counts as slow for this long. */
const SLOW_FOR_MS = 60_000;
/** A leader keeps its role through slow writes for this many maximum election timeouts. */
const TOLERATED_TIMEOUTS = 5;

/** `number` counts all writes of the server. */
type SlowWrite = { readonly number: number; readonly ms: number };

/** The duration of the latest writes of one server. */
export class DiskSpeed {
  readonly #timing: TimingOptions;
  /** The latest slow writes among the recent ones, oldest first. */
  #slowWrites: readonly SlowWrite[] = [];
  #writes = 0;
  #slowSince = 0;
  #measuredAt = 0;

  constructor(timing: TimingOptions) {
    this.#timing = timing;
  }

  /**
   * The time after which a pending write counts as stalled. With adaptive timing, a disk that is
   * always slow has not stalled: if all disks are like that, every leader would step down.
   */
  get stallMs(): number {
    const { adaptive, diskStallMs } = this.#timing;
    const latestMs = this.#slowWrites.at(-1)?.ms ?? 0;
    return adaptive ? Math.max(diskStallMs, 2 * latestMs) : diskStallMs;
  }

  /** Records a write that the disk began at `startedAt` and has completed at `now`. */
  onWritten(startedAt: number, now: number): void {
    this.#writes += 1;
    const [oldest] = this.#slowWrites;
    if (oldest !== undefined && this.#writes - oldest.number >= RECENT_WRITES) {
      this.#slowWrites = this.#slowWrites.slice(1);
    }
    const ms = now - startedAt;
    if (ms < this.#timing.heartbeatMs) return;
    if (this.#slowWrites.length === 0) {
      this.#slowSince = startedAt;
    }
    this.#slowWrites = [...this.#slowWrites, { number: this.#writes, ms }].slice(-SLOW_WRITES);
    this.#measuredAt = now;
  }

  /** Returns the shortest of the latest slow writes in whole ms; undefined for a fast disk. */
  slowWriteMs(now: number): number | undefined {
    const isSlow = this.#slowWrites.length === SLOW_WRITES;
    if (!isSlow || now - this.#measuredAt >= SLOW_FOR_MS) return undefined;
    return Math.round(Math.min(...this.#slowWrites.map(({ ms }) => ms)));
  }

  /** Returns the time for which the disk has been slow; 0 if it is not slow. */
  slowForMs(now: number): number {
    return this.slowWriteMs(now) === undefined ? 0 : now - this.#slowSince;
  }
}

/**
 * Returns true if clients would be served faster by another leader: this leader's disk stays slow,
 * and a majority has stored entries long before it. Called once per turn.
 */
export function isHeldUpByOwnDisk(server: Server, leader: Leader): boolean {
  const { now, commitIndex, durability, disk } = server;
  if (commitIndex <= durability.durableIndex) {
    leader.behindFollowersSince = undefined;
    return false;
  }
  leader.behindFollowersSince ??= now;
  const isFarBehind = now - leader.behindFollowersSince >= server.options.timing.heartbeatMs;
  return isFarBehind && disk.slowForMs(now) >= TOLERATED_TIMEOUTS * server.maxTimeoutMs;
}
