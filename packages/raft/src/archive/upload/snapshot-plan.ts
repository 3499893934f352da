// Decides when to upload a snapshot: when a restore would spend more time on the segments than on
// the snapshot, or when the retention needs a snapshot before it can delete anything.

import type { Survey } from "./survey.ts";

/** Added for each segment, because each costs a restore one request. */
const SEGMENT_OVERHEAD_BYTES = 32 * 1024;
/** Prevents constant snapshots of a small state. */
const MIN_GROWTH_BYTES = 64 * 2 ** 20;
const SNAPSHOTS_PER_RETENTION = 7;

export class SnapshotPlan {
  /** The longest time between two snapshots of a cluster that has writes. */
  readonly intervalMs: number;
  /** Only a new segment sets it, so an idle cluster uploads no snapshot. */
  isDue = false;
  #latest = { sizeBytes: 0, elapsedMs: 0 };
  #growthBytes = 0;

  constructor(retentionMs: number) {
    this.intervalMs = retentionMs / SNAPSHOTS_PER_RETENTION;
  }

  onSurvey({ snapshots, segments }: Survey): void {
    const { sizeBytes = 0, elapsedMs = 0 } = snapshots.at(-1) ?? {};
    this.onSnapshot(sizeBytes, elapsedMs);
    for (const segment of segments) this.onSegment(segment.sizeBytes, segment.elapsedMs);
  }

  onSnapshot(sizeBytes: number, elapsedMs: number): void {
    this.#latest = { sizeBytes, elapsedMs };
    this.#growthBytes = 0;
    this.isDue = false;
  }

  onSegment(sizeBytes: number, elapsedMs: number): void {
    this.#growthBytes += sizeBytes + SEGMENT_OVERHEAD_BYTES;
    const hasGrown = this.#growthBytes >= Math.max(MIN_GROWTH_BYTES, this.#latest.sizeBytes);
    this.isDue = hasGrown || elapsedMs - this.#latest.elapsedMs >= this.intervalMs;
  }
}
