// Decides when to upload a snapshot. One is due when a restore would spend longer on the segments
// than on the snapshot itself, or when retention needs a newer snapshot before it can delete
// anything.

import type { Survey } from "./survey.ts";

/**
 * A fixed cost counted for every segment, because a restore has to make a separate request for each
 * one.
 */
const SEGMENT_OVERHEAD_BYTES = 32 * 1024;
/** Avoids uploading snapshots constantly when the state is small. */
const MIN_GROWTH_BYTES = 64 * 2 ** 20;
const SNAPSHOTS_PER_RETENTION = 7;

export class SnapshotPlan {
  /** The maximum time between snapshots while the cluster is receiving writes. */
  readonly intervalMs: number;
  /** Set this to upload a snapshot as soon as possible. */
  isRequired = false;
  /** Only set when a segment is uploaded, so an idle cluster never uploads snapshots. */
  #isOutdated = false;
  #latest = { sizeBytes: 0, elapsedMs: 0 };
  #growthBytes = 0;

  constructor(retentionMs: number) {
    this.intervalMs = retentionMs / SNAPSHOTS_PER_RETENTION;
  }

  get isDue(): boolean {
    return this.isRequired || this.#isOutdated;
  }

  onSurvey({ snapshots, segments }: Survey): void {
    const { sizeBytes = 0, elapsedMs = 0 } = snapshots.at(-1) ?? {};
    this.onSnapshot(sizeBytes, elapsedMs);
    for (const segment of segments) this.onSegment(segment.sizeBytes, segment.elapsedMs);
  }

  onSnapshot(sizeBytes: number, elapsedMs: number): void {
    this.#latest = { sizeBytes, elapsedMs };
    this.#growthBytes = 0;
    this.#isOutdated = false;
    this.isRequired = false;
  }

  onSegment(sizeBytes: number, elapsedMs: number): void {
    this.#growthBytes += sizeBytes + SEGMENT_OVERHEAD_BYTES;
    const hasGrown = this.#growthBytes >= Math.max(MIN_GROWTH_BYTES, this.#latest.sizeBytes);
    this.#isOutdated = hasGrown || elapsedMs - this.#latest.elapsedMs >= this.intervalMs;
  }
}
