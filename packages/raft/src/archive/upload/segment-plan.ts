// Decides when the waiting entries are uploaded. Each upload is a request that the user pays for,
// so they wait for the interval, unless that could leave a gap in the archive.

import type { Entry } from "@quorate/contracts";
import type { SnapshotWork } from "../../snapshots/snapshots.ts";
import { ROUND_MS } from "./pause.ts";

export const DEFAULT_INTERVAL_MS = 1000;
/** Fits one segment. A longer wait would save few requests, and prolong a `close`. */
const MAX_WAITING_BYTES = 3 * 2 ** 20;
/** Added for each entry. If too many small entries waited, timeline.ts would merge their times. */
const ENTRY_OVERHEAD_BYTES = 200;
const MAX_HEAD_START_MS = 2000;

export class SegmentPlan {
  readonly intervalMs: number;
  /** The time between two decisions. It divides the interval. */
  readonly roundMs: number;
  /**
   * For this long, a new leader leaves the waiting entries to the previous leader. In a rolling
   * restart, only that node still has their commit times.
   */
  readonly headStartMs: number;
  /** Once the node leaves, no entry waits: the other steps of `close` may use up its time. */
  isLeaving = false;
  readonly #snapshots: SnapshotWork | undefined;
  #dueAtMs = -Infinity;
  #waitingBytes = 0;

  constructor(intervalMs: number, snapshots: SnapshotWork | undefined) {
    this.intervalMs = intervalMs;
    this.roundMs = intervalMs / Math.ceil(intervalMs / ROUND_MS);
    this.headStartMs = Math.min(intervalMs - this.roundMs, MAX_HEAD_START_MS);
    this.#snapshots = snapshots;
  }

  /** Returns true if the entries after `endIndex` must not wait for another round. */
  isDue({ endIndex, nowMs }: Record<"endIndex" | "nowMs", number>): boolean {
    if (this.isLeaving || nowMs >= this.#dueAtMs) return true;
    const { latestIndex = 0, maxPinnedBytes = Infinity } = this.#snapshots ?? {};
    // A follower that installs the latest snapshot could not upload the entries before it.
    if (latestIndex > endIndex) return true;
    return this.#waitingBytes >= Math.min(MAX_WAITING_BYTES, maxPinnedBytes / 4);
  }

  onCommitted(entries: readonly Entry[]): void {
    for (const { data } of entries) this.#waitingBytes += data.length + ENTRY_OVERHEAD_BYTES;
  }

  /** Entries that the archive lacks after an election or a loss are uploaded at once. */
  onSurvey(): void {
    this.#dueAtMs = -Infinity;
  }

  /** The upload stays due until it succeeds. */
  onUploadBegins(): void {
    this.#dueAtMs = -Infinity;
    this.#waitingBytes = 0;
  }

  onUploaded(beganAtMs: number): void {
    // Without the half round, the jitter of timers would often add a whole round.
    this.#dueAtMs = beganAtMs + this.intervalMs - this.roundMs / 2;
  }
}
