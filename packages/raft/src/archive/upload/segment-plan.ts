// Decides when to upload pending entries. Every upload is a billable request, so entries are
// batched for the upload interval unless waiting could leave a gap in the archive.

import type { Entry } from "@quorate/contracts";
import type { SnapshotWork } from "../../snapshots/snapshots.ts";

/** The default interval between iterations of the archive's background tasks. */
export const ROUND_MS = 1000;
export const DEFAULT_INTERVAL_MS = 1000;
/**
 * Upload early once nearly a full segment is pending. Waiting longer would save few requests and
 * would slow down `close`.
 */
const MAX_WAITING_BYTES = 3 * 2 ** 20;
/**
 * A fixed cost counted for every entry. Without it, so many small entries could accumulate that
 * timeline.ts would have to merge their commit times.
 */
const ENTRY_OVERHEAD_BYTES = 200;
const MAX_HEAD_START_MS = 2000;

export class SegmentPlan {
  readonly intervalMs: number;
  /** How often to check whether an upload is due. Divides evenly into the upload interval. */
  readonly roundMs: number;
  /**
   * How long a new leader waits to let the previous leader upload the pending entries. During a
   * rolling restart, the previous leader is the only node that still knows their commit times.
   */
  readonly headStartMs: number;
  /**
   * Once the node starts leaving, entries are uploaded immediately, because the other shutdown
   * steps could use up the whole `close` timeout.
   */
  isLeaving = false;
  /** Someone is waiting for the entries up to this index, so they're uploaded immediately. */
  awaitedIndex = 0;
  readonly #snapshots: SnapshotWork | undefined;
  #dueAtMs = -Infinity;
  #waitingBytes = 0;

  constructor(intervalMs: number, snapshots: SnapshotWork | undefined) {
    this.intervalMs = intervalMs;
    this.roundMs = intervalMs / Math.ceil(intervalMs / ROUND_MS);
    this.headStartMs = Math.min(intervalMs - this.roundMs, MAX_HEAD_START_MS);
    this.#snapshots = snapshots;
  }

  /** Returns true if the entries after `endIndex` should be uploaded now. */
  isDue({ endIndex, nowMs }: Record<"endIndex" | "nowMs", number>): boolean {
    if (this.isLeaving || endIndex < this.awaitedIndex || nowMs >= this.#dueAtMs) return true;
    const { latestIndex = 0, maxPinnedBytes = Infinity } = this.#snapshots ?? {};
    // Upload right away if there's a newer snapshot. A follower that installs it won't have the
    // earlier entries, so it couldn't upload them after a failover.
    if (latestIndex > endIndex) return true;
    return this.#waitingBytes >= Math.min(MAX_WAITING_BYTES, maxPinnedBytes / 4);
  }

  onCommitted(entries: readonly Entry[]): void {
    for (const { data } of entries) this.#waitingBytes += data.length + ENTRY_OVERHEAD_BYTES;
  }

  /**
   * Makes an upload due immediately, so that the archive catches up quickly after an election or a
   * lost object.
   */
  onSurvey(): void {
    this.#dueAtMs = -Infinity;
  }

  /** Keeps the upload due until it succeeds, so that retries don't wait for the interval. */
  onUploadBegins(): void {
    this.#dueAtMs = -Infinity;
    this.#waitingBytes = 0;
  }

  onUploaded(beganAtMs: number): void {
    // Subtract half a round. Otherwise timer jitter would often delay the upload by a whole round.
    this.#dueAtMs = beganAtMs + this.intervalMs - this.roundMs / 2;
  }
}
