// Writes to disk in call order with group commit: while one group is being written and synced, new writes are encoded into
// the next one. A failed flush is never retried: it ends the writer.

import { join } from "node:path";
import { type EntryId, type HardState, isQuorateError, type LogWrite } from "@quorate/contracts";
import { queueFull, storageFailed, writeTooLarge } from "@quorate/contracts/adapter-kit";
import type { EntryIndex, EntryPlace } from "./entry-index.ts";
import type { OpenFile } from "./file-system.ts";
import { BATCH_HEADER_BYTES, batchKinds, recordKinds, SEGMENT_HEADER_BYTES } from "./format.ts";
import type { HardStateSlots } from "./hard-state-slots.ts";
import type { FileLogEvent } from "./options.ts";
import {
  baseRecord,
  type BatchRecord,
  bodyBytesOf,
  compactionRecords,
  hardStateRecord,
  recordsOf,
  tipRecord,
} from "./records.ts";
import { SegmentSupply } from "./segment-supply.ts";
import { LogSegment, segmentFileName, type SegmentPlace } from "./segment-files.ts";
import { GroupBuffer, WriteGroup } from "./write-group.ts";

/** Space for a seal and an end batch is kept free after every batch. */
const reservedBytes = 2 * BATCH_HEADER_BYTES;
const segmentGranuleBytes = 4096;
/** Offsets in a segment are 32-bit numbers. This limit leaves a wide margin. */
const MAX_WRITE_BYTES: number = 1024 * 1024 * 1024;

/** The end of the log, and the values that the next batch refers to. */
export type LogEnd = {
  readonly segment: LogSegment;
  /** Offset of the next batch. */
  readonly offset: number;
  /** Final checksum of the last batch, or 0. */
  readonly crc: number;
  /** Number of the last batch, or 0. */
  readonly sequence: number;
  /** Whether the last batch is a seal, which records that all batches before it are durable. */
  readonly isSealed: boolean;
  /** The next segment, if its file exists. */
  readonly spare: LogSegment | undefined;
};

export type LogWriterOptions = {
  readonly segmentBytes: number;
  readonly maxQueuedBytes: number;
  readonly sealAfterMs: number;
  readonly onEvent: (event: FileLogEvent) => void;
};

export class LogWriter {
  readonly #place: SegmentPlace;
  readonly #options: LogWriterOptions;
  readonly #index: EntryIndex;
  readonly #slots: HardStateSlots;
  readonly #supply: SegmentSupply;
  readonly #onFailure: (cause: unknown) => unknown;
  #hardState: HardState;
  // The end of the log after all queued writes.
  #segment: LogSegment;
  #offset: number;
  #crc: number;
  #sequence: number;
  #isSealed: boolean;
  #next: LogSegment | undefined;
  /** Queued groups in order. While `#isWriting`, the first one is being written. */
  #groups: WriteGroup[] = [];
  #queuedBytes = 0;
  #isWriting = false;
  #isScheduled = false;
  #hasFailed = false;
  #file: { readonly segmentId: number; readonly path: string; readonly file: OpenFile } | undefined;
  #sealTimer: ReturnType<typeof setTimeout> | undefined;
  #spareBuffer: GroupBuffer | undefined;

  constructor(parts: {
    readonly place: SegmentPlace;
    readonly options: LogWriterOptions;
    readonly index: EntryIndex;
    readonly slots: HardStateSlots;
    readonly hardState: HardState;
    readonly end: LogEnd;
    /** Called once, before the affected writes reject. Returns the error for them. */
    readonly onFailure: (cause: unknown) => unknown;
  }) {
    this.#place = parts.place;
    this.#options = parts.options;
    this.#index = parts.index;
    this.#slots = parts.slots;
    this.#hardState = parts.hardState;
    this.#onFailure = parts.onFailure;
    this.#supply = new SegmentSupply({
      onFailed: (error) => this.#warn(error),
      onSpaceReturned: ({ segmentId }) =>
        parts.options.onEvent({ type: "spaceReturned", file: join(parts.place.directory, segmentFileName(segmentId)) }),
    });
    this.#segment = parts.end.segment;
    this.#offset = parts.end.offset;
    this.#crc = parts.end.crc;
    this.#sequence = parts.end.sequence;
    this.#isSealed = parts.end.isSealed;
    this.#next = parts.end.spare;
  }

  /** The segment of the end of the log after all queued writes. */
  get segmentId(): number {
    return this.#segment.segmentId;
  }

  /** Whether the disk has no space for the next segment. */
  get isShortOfSpace(): boolean {
    return this.#supply.isShortOfSpace;
  }

  /**
   * Encodes the write and updates the index. Resolves when it and all preceding writes are durable. The write must match the
   * log.
   */
  write(write: LogWrite): Promise<void> {
    const records = recordsOf(write, this.#index.lastIndex);
    if (records.length === 0 && write.entries.length === 0) return this.flushed();
    const bodyBytes = bodyBytesOf(records, write.entries);
    if (bodyBytes > MAX_WRITE_BYTES) {
      return Promise.reject(writeTooLarge({ bytes: bodyBytes, maxBytes: MAX_WRITE_BYTES }));
    }
    // Always accept a write into an empty queue: otherwise a write above the limit could never succeed.
    const { maxQueuedBytes } = this.#options;
    if (this.#queuedBytes > 0 && this.#queuedBytes + bodyBytes > maxQueuedBytes) {
      return Promise.reject(queueFull({ queuedBytes: this.#queuedBytes, maxQueuedBytes }));
    }
    const group = this.#addBatch({ kind: batchKinds.write, records, write, bodyBytes });
    if (write.hardState !== undefined) {
      this.#hardState = write.hardState;
      group.hardState = { value: write.hardState, sequence: this.#sequence };
    }
    return group.promise;
  }

  /** Moves the base of the log and of the index. Resolves when this and all preceding writes are durable. */
  compact(base: EntryId): Promise<void> {
    if (base.index <= this.#index.base.index) return this.flushed();
    const records = compactionRecords(base, this.#index);
    const bodyBytes = bodyBytesOf(records, []);
    return this.#addBatch({ kind: batchKinds.write, records, write: undefined, bodyBytes, newBase: base }).promise;
  }

  /** Resolves when everything in the queue is durable. */
  flushed(): Promise<void> {
    return this.#groups.at(-1)?.promise ?? Promise.resolve();
  }

  /** If the queue is empty, records that all batches are durable. Damage to them is then not mistaken for a torn write. */
  async seal(): Promise<void> {
    // A seal confirms batches that were durable before its own group, so it must not share a group with a write.
    if (this.#groups.length > 0 || this.#isSealed || this.#hasFailed || this.#sequence === 0) return;
    await this.#addBatch({ kind: batchKinds.seal, records: [], write: undefined, bodyBytes: 0 }).promise;
  }

  /** Returns the queued group with the record at this location, or undefined if it is on disk. */
  findGroup(place: EntryPlace): WriteGroup | undefined {
    return this.#groups.find((group) => group.holds(place.segmentId, place.offset));
  }

  /** Resolves when the last segment of the log has a file. */
  async ensureSegment(): Promise<void> {
    await this.#segment.make();
  }

  /**
   * Waits for queued writes (but not for disk space), seals the log and closes the file. Never rejects: failures are reported
   * to the callers of `write`.
   */
  async close(): Promise<void> {
    this.#supply.close();
    await this.flushed().catch(() => undefined);
    await this.seal().catch(() => undefined);
    clearTimeout(this.#sealTimer);
    await this.#segment.settled();
    await this.#next?.settled();
    await this.#file?.file.close().catch(() => undefined);
    this.#file = undefined;
  }

  #addBatch(batch: {
    readonly kind: number;
    readonly records: readonly BatchRecord[];
    readonly write: LogWrite | undefined;
    readonly bodyBytes: number;
    readonly newBase?: EntryId;
  }): WriteGroup {
    if (batch.kind === batchKinds.write) this.#makeRoom(BATCH_HEADER_BYTES + batch.bodyBytes);
    if (this.#offset === SEGMENT_HEADER_BYTES && batch.kind !== batchKinds.checkpoint) this.#addCheckpoint();
    const group = this.#openGroup();
    const { buffer } = group;
    const sizeBefore = buffer.length;
    const entries = batch.write?.entries ?? [];
    this.#sequence += 1;
    buffer.beginBatch(
      {
        kind: batch.kind,
        recordCount: batch.records.length + entries.length,
        bodyBytes: batch.bodyBytes,
        segmentId: this.#segment.segmentId,
        offset: this.#offset,
        previousCrc: this.#crc,
        sequence: this.#sequence,
        durableSequence: group.durableSequence,
      },
      this.#segment.seed,
    );
    for (const record of batch.records) buffer.addRecord(record);
    if (batch.write?.truncateFrom !== undefined) this.#index.truncateFrom(batch.write.truncateFrom);
    if (batch.newBase !== undefined) {
      if (!this.#index.has(batch.newBase)) this.#index.truncateFrom(this.#index.base.index + 1);
      this.#index.compactTo(batch.newBase);
    }
    const { segmentId } = this.#segment;
    for (const entry of entries) {
      const offset = group.offset + buffer.length;
      buffer.addRecord({ kind: recordKinds[entry.kind], index: entry.index, term: entry.term, data: entry.data });
      this.#index.append({ term: entry.term, segmentId, offset, dataBytes: entry.data.length });
    }
    this.#crc = buffer.crc;
    this.#offset = group.offset + buffer.length;
    this.#queuedBytes += buffer.length - sizeBefore;
    this.#isSealed = batch.kind === batchKinds.seal;
    this.#schedule();
    return group;
  }

  /** Begins a segment with a checkpoint, so that it can be read after compaction has deleted the previous ones. */
  #addCheckpoint(): void {
    const tip = tipRecord({ index: this.#index.lastIndex, term: this.#index.lastTerm });
    const records = [baseRecord(this.#index.base), tip, hardStateRecord(this.#hardState)];
    const bodyBytes = bodyBytesOf(records, []);
    this.#addBatch({ kind: batchKinds.checkpoint, records, write: undefined, bodyBytes });
  }

  /** Ends the segment if the batch does not fit, and prepares the next one before it is needed. */
  #makeRoom(batchBytes: number): void {
    const checkpointBytes = 1024 + BATCH_HEADER_BYTES;
    const needed = batchBytes + reservedBytes + (this.#offset === SEGMENT_HEADER_BYTES ? checkpointBytes : 0);
    if (this.#offset + needed <= this.#segment.sizeBytes) {
      if (this.#offset + needed > this.#segment.sizeBytes / 2) this.#prepareNext(0);
      return;
    }
    const next = this.#prepareNext(SEGMENT_HEADER_BYTES + checkpointBytes + batchBytes + reservedBytes);
    this.#addBatch({ kind: batchKinds.end, records: [], write: undefined, bodyBytes: 0 }).next = next;
    this.#segment = next;
    this.#offset = SEGMENT_HEADER_BYTES;
    this.#next = undefined;
  }

  #prepareNext(neededBytes: number): LogSegment {
    if (this.#next === undefined || this.#next.sizeBytes < neededBytes) {
      const wanted = Math.max(this.#options.segmentBytes, neededBytes);
      this.#next = LogSegment.planned(this.#place, {
        segmentId: this.#segment.segmentId + 1,
        sizeBytes: Math.ceil(wanted / segmentGranuleBytes) * segmentGranuleBytes,
        previous: this.#segment,
        replaced: this.#next,
      });
      this.#supply.prepare(this.#next);
    }
    return this.#next;
  }

  /** Warns early: about half a segment is still free. */
  #warn(error: unknown): void {
    const { path, reason } = isQuorateError(error) ? error.details : { path: "", reason: error };
    const remainingBytes = Math.max(0, this.#segment.sizeBytes - this.#offset);
    const hint =
      `Free space on the disk that holds the directory: ${remainingBytes} bytes can still be written. Until then a leader accepts no ` +
      "commands. A restart is not necessary.";
    const facts = { file: String(path), reason: String(reason), remainingBytes, hint };
    this.#options.onEvent({ type: "nextSegmentFailed", ...facts });
  }

  #openGroup(): WriteGroup {
    const last = this.#groups.at(-1);
    const isBeingWritten = this.#isWriting && this.#groups.length === 1;
    if (last !== undefined && !isBeingWritten && !last.isFull) return last;
    const buffer = this.#spareBuffer ?? new GroupBuffer();
    this.#spareBuffer = undefined;
    const group = new WriteGroup({
      segment: this.#segment,
      offset: this.#offset,
      durableSequence: this.#sequence,
      buffer,
    });
    this.#groups.push(group);
    return group;
  }

  /** Begins to write at the end of this turn of the event loop, so that all writes of the turn share a flush. */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    process.nextTick(() => void this.#writeGroups());
  }

  async #writeGroups(): Promise<void> {
    this.#isWriting = true;
    for (let group = this.#groups[0]; group !== undefined; group = this.#groups[0]) {
      try {
        await this.#writeGroup(group);
      } catch (cause) {
        this.#fail(cause);
        return;
      }
      this.#groups.shift();
      this.#queuedBytes -= group.buffer.length;
      if (group.buffer.isWorthKeeping) {
        this.#spareBuffer = group.buffer;
        group.buffer.clear();
      }
      group.resolve();
    }
    this.#isWriting = false;
    this.#isScheduled = false;
    this.#sealWhenQuiet();
  }

  async #writeGroup(group: WriteGroup): Promise<void> {
    // An end batch guarantees that the next segment exists.
    if (group.next !== undefined) await this.#supply.made(group.next);
    const { segmentId } = group.segment;
    if (this.#file?.segmentId !== segmentId) {
      const path = join(this.#place.directory, segmentFileName(segmentId));
      await this.#supply.made(group.segment);
      await this.#file?.file.close();
      this.#file = undefined;
      this.#file = { segmentId, path, file: await this.#open(path) };
    }
    const { file, path } = this.#file;
    try {
      await file.write(group.buffer.written, group.offset);
      await file.datasync();
    } catch (cause) {
      throw storageFailed({ action: "write and sync", path, cause });
    }
    if (group.hardState !== undefined) await this.#slots.record(group.hardState.value, group.hardState.sequence);
  }

  async #open(path: string): Promise<OpenFile> {
    try {
      return await this.#place.fileSystem.open(path, "writeThrough");
    } catch (cause) {
      throw storageFailed({ action: "open the segment", path, cause });
    }
  }

  /** Ends the writer. A failed flush is never retried: the system may have discarded the data that it could not write. */
  #fail(cause: unknown): void {
    this.#hasFailed = true;
    const failure = this.#onFailure(cause);
    const groups = this.#groups;
    this.#groups = [];
    for (const group of groups) group.reject(failure);
  }

  #sealWhenQuiet(): void {
    if (this.#isSealed) return;
    if (this.#sealTimer === undefined) {
      this.#sealTimer = setTimeout(() => void this.seal().catch(() => undefined), this.#options.sealAfterMs);
      this.#sealTimer.unref();
    } else {
      this.#sealTimer.refresh();
    }
  }
}
