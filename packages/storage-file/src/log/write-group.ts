// The unit of group commit: batches that go to disk with one write and one sync.
//
// A batch is encoded when it is added, so the bytes are ready as soon as the previous group is
// durable. All writes of a group share one promise.

import type { HardState } from "@quorate/contracts";
import type { Run } from "./entry-index.ts";
import { viewOf } from "../bytes.ts";
import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  type LogRecord,
  putBatchHeader,
  putRecord,
  RECORD_OVERHEAD_BYTES,
} from "./format.ts";
import type { Segment } from "./segment-files.ts";

/** A group accepts no further batch above this size. */
const groupFullBytes = 4 * 1024 * 1024;
const smallestBufferBytes = 64 * 1024;

/** The end of a log: the values that the next batch continues. */
export type LogEnd = {
  readonly segment: Segment;
  /** Offset of the next batch. */
  readonly offset: number;
  /** Final checksum of the last batch, or 0. */
  readonly crc: number;
  /** Number of the last batch, or 0. */
  readonly sequence: number;
};

/**
 * The encoded batches of one group. As a `LogEnd`, it is the end of the log after these batches.
 */
export class WriteGroup implements LogEnd {
  readonly segment: Segment;
  offset: number;
  crc: number;
  sequence: number;
  /** Offset of the group in the segment. */
  readonly start: number;
  /** The next segment, if the group ends its own segment. That file must exist before the write. */
  next: Segment | undefined;
  /** The last term and vote in the group, with the number of their batch. They go to a slot. */
  hardState: { readonly value: HardState; readonly sequence: number } | undefined;
  /**
   * The runs whose first entry a compaction in this group removes. An early compaction uses them.
   */
  compactedRuns: readonly Run[] | undefined;
  /** Set if the next batch must begin a new group. */
  isClosed = false;
  readonly durable: PromiseWithResolvers<void> = Promise.withResolvers();
  /** The last batch that is durable before the group is written. */
  readonly #durableSequence: number;
  #bytes: Uint8Array;
  #view: DataView;

  /** Begins a group at `before`. `bytes` may be the `reusableBuffer` of an earlier group. */
  constructor(before: LogEnd, bytes: Uint8Array = new Uint8Array(smallestBufferBytes)) {
    this.segment = before.segment;
    this.offset = before.offset;
    this.crc = before.crc;
    this.sequence = before.sequence;
    this.start = before.offset;
    this.#durableSequence = before.sequence;
    this.#bytes = bytes;
    this.#view = viewOf(bytes);
    // Avoid an unhandled rejection: no caller waits for a group that holds only an end batch.
    this.durable.promise.catch(() => undefined);
  }

  get sizeBytes(): number {
    return this.offset - this.start;
  }

  get isFull(): boolean {
    return this.isClosed || this.next !== undefined || this.sizeBytes >= groupFullBytes;
  }

  /** A view of the encoded batches, valid until the buffer is reused. */
  get bytes(): Uint8Array {
    return this.#bytes.subarray(0, this.sizeBytes);
  }

  /** The buffer, unless it is too large to keep. */
  get reusableBuffer(): Uint8Array | undefined {
    return this.#bytes.length <= 2 * groupFullBytes ? this.#bytes : undefined;
  }

  /** Begins a batch; exactly `recordCount` records must follow. */
  beginBatch({
    kind,
    recordCount,
    bodyBytes,
  }: Pick<BatchHeader, "kind" | "recordCount" | "bodyBytes">): void {
    this.#reserve(this.sizeBytes + BATCH_HEADER_BYTES + bodyBytes);
    this.sequence += 1;
    const { offset, sequence, crc: previousCrc } = this;
    const { segmentId, seed } = this.segment;
    const durableSequence = this.#durableSequence;
    const header = {
      kind,
      recordCount,
      bodyBytes,
      segmentId,
      offset,
      previousCrc,
      sequence,
      durableSequence,
    };
    this.crc = putBatchHeader(
      { bytes: this.#bytes, view: this.#view, at: this.sizeBytes },
      header,
      seed,
    );
    this.offset += BATCH_HEADER_BYTES;
  }

  addRecord(record: LogRecord): void {
    this.crc = putRecord(
      { bytes: this.#bytes, view: this.#view, at: this.sizeBytes },
      record,
      this.crc,
    );
    this.offset += RECORD_OVERHEAD_BYTES + record.data.length;
  }

  #reserve(neededBytes: number): void {
    if (neededBytes <= this.#bytes.length) return;
    const grown = new Uint8Array(Math.max(neededBytes, 2 * this.#bytes.length));
    grown.set(this.bytes);
    this.#bytes = grown;
    this.#view = viewOf(grown);
  }
}
