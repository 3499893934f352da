// Runs everything in a node that isn't Raft itself, such as timeouts, snapshots and shutting down.
// A write or read takes several turns of the loop and needs none of that, so most turns skip it.

import type { Ready } from "@quorate/core";

/** One part's share of the housekeeping. */
export type Chore = {
  /** Runs after the turn's messages have been handled, in time to give the core more work. */
  beforeReady?(nowMs: number): void;
  /** Runs after the turn's `Ready` has been performed. */
  afterReady?(ready: Ready, nowMs: number): void;
  /** Returns when the part next needs a turn, even if no input arrives. */
  nextDeadline?(): number;
  /**
   * Returns true if the part doesn't need to see ordinary writes and reads at the moment. A part
   * that leaves this out sees every turn, which is slower but always safe.
   */
  isIdle?(nowMs: number): boolean;
};

/** While writes and reads keep the loop busy, even idle parts get a turn this often. */
const PERIOD_MS = 25;

export class Housekeeping {
  /** The earliest of the parts' deadlines, as of the last time that they ran. */
  deadlineMs: number = Number.POSITIVE_INFINITY;
  readonly #chores: readonly Chore[];
  #dueMs = Number.NEGATIVE_INFINITY;
  #isRunning = false;

  /** The chores run in the order given. */
  constructor(chores: readonly (Chore | undefined)[]) {
    this.#chores = chores.filter((chore) => chore !== undefined);
  }

  /** Decides whether this turn includes the housekeeping. Only a short turn can skip it. */
  beforeReady(nowMs: number, isShortTurn: boolean): void {
    this.#isRunning = !isShortTurn || nowMs >= this.#dueMs || this.#isAwaited(nowMs);
    if (!this.#isRunning) return;
    this.#dueMs = nowMs + PERIOD_MS;
    for (const chore of this.#chores) chore.beforeReady?.(nowMs);
  }

  afterReady(ready: Ready, nowMs: number): void {
    if (!this.#isRunning && isOrdinary(ready)) return;
    this.deadlineMs = Number.POSITIVE_INFINITY;
    for (const chore of this.#chores) chore.afterReady?.(ready, nowMs);
    for (const chore of this.#chores) {
      this.deadlineMs = Math.min(this.deadlineMs, chore.nextDeadline?.() ?? Infinity);
    }
  }

  #isAwaited(nowMs: number): boolean {
    for (const chore of this.#chores) if (chore.isIdle?.(nowMs) !== true) return true;
    return false;
  }
}

/** Returns true if the core has nothing to report but the progress of writes and reads. */
function isOrdinary({ events, snapshotNeeded, snapshotChunks, snapshotResponses }: Ready): boolean {
  if (snapshotNeeded.length + snapshotChunks.length + snapshotResponses.length > 0) return false;
  return events.every(({ type }) => type === "commitAdvanced");
}
