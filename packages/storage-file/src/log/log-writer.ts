// Appends to the log in call order, with group commit. Each call is encoded at once as a batch in a
// group (write-group.ts). While one group is written and synced, new calls join the next group.
//
// Only one group is in flight at a time, so a crash can tear only the last group. Recovery relies
// on this to tell a torn write from corruption.
//
// A batch and a seal are parts of the file format here. They are unrelated to the
// leader's sealed batches of calls.

import {
  type Entry,
  type EntryId,
  type HardState,
  isQuorateError,
  type LogWrite,
} from "@quorate/contracts";
import { queueFull, storageFailed, writeTooLarge } from "@quorate/contracts/adapter-kit";
import type { EntryIndex, EntryLocation } from "./entry-index.ts";
import { ensureFile, FileSupply } from "./file-supply.ts";
import { failedTo, type OpenFile } from "../disk/file-system.ts";
import {
  BATCH_HEADER_BYTES,
  batchKinds,
  type LogRecord,
  RECORD_OVERHEAD_BYTES,
  recordKinds,
  SEGMENT_HEADER_BYTES,
} from "./format.ts";
import type { HardStateSlots } from "./hard-state-slots.ts";
import type { LogSettings } from "../options.ts";
import type { RecoveredLog } from "./recovery.ts";
import { type LogPlace, planSegment, type Segment } from "./segment-files.ts";
import { type LogEnd, WriteGroup } from "./write-group.ts";

/** Space for a seal and an end batch is kept free after every batch. */
const reservedBytes = 2 * BATCH_HEADER_BYTES;
/** An upper bound on the size of a checkpoint, the first batch of a segment. */
const checkpointBytes = 1024 + BATCH_HEADER_BYTES;
const segmentGranuleBytes = 4096;
/** Offsets in a segment are 32-bit numbers. This limit leaves a wide margin. */
const maxWriteBytes = 1024 * 1024 * 1024;
const noData = new Uint8Array(0);

type WriterParts = {
  readonly place: LogPlace;
  readonly settings: LogSettings;
  readonly index: EntryIndex;
  readonly slots: HardStateSlots;
  /** Called once if the disk fails. Returns the error with which the queued writes reject. */
  readonly onFailure: (cause: unknown) => unknown;
  /** Called when the segments before `neededSegmentId` may be deleted. */
  readonly onCompacted: (neededSegmentId: number) => void;
};

export class LogWriter {
  readonly supply: FileSupply;
  /** The free space of the disk when the current segment was opened, if it is known. */
  freeBytes: number | undefined;
  readonly #parts: WriterParts;
  // The state of the log after all queued writes.
  #hardState: HardState;
  #end: LogEnd;
  #isSealed: boolean;
  // The next segment, if it was prepared ahead of time.
  #next: Segment | undefined;
  /** The queued groups in order. While `#isWriting` is true, the first group is in flight. */
  readonly #groups: WriteGroup[] = [];
  #queuedBytes = 0;
  #isWriting = false;
  #isScheduled = false;
  #hasFailed = false;
  #open: { readonly segment: Segment; readonly file: OpenFile } | undefined;
  #sealTimer: NodeJS.Timeout | undefined;
  #spareBuffer: Uint8Array | undefined;

  /** `log` is undefined for a new log. */
  constructor(parts: WriterParts, hardState: HardState, log: RecoveredLog | undefined) {
    const { place, settings } = parts;
    this.#parts = parts;
    this.supply = new FileSupply({
      onFailed: (error) => this.#warn(error),
      onSpaceReturned: ({ path }) => settings.onEvent({ type: "spaceReturned", file: path }),
    });
    this.#hardState = hardState;
    this.#end = log?.end ?? {
      segment: planSegment(place, { sizeBytes: settings.segmentBytes }),
      offset: SEGMENT_HEADER_BYTES,
      crc: 0,
      sequence: 0,
    };
    this.#isSealed = log?.end.lastKind === batchKinds.seal;
    this.#next = log?.spare;
  }

  /** The oldest segment that the log needs after all queued writes. */
  get neededSegmentId(): number {
    return this.#parts.index.firstSegmentId ?? this.#end.segment.segmentId;
  }

  /**
   * Queues the write and updates the index. Resolves when this write and all earlier writes are
   * durable. The caller must have checked that the write fits the log.
   *
   * Throws `QUORATE_TOO_LARGE` or `QUORATE_BUSY` before anything is changed.
   */
  write({ hardState, truncateFrom, entries }: LogWrite): Promise<void> {
    const { index, settings } = this.#parts;
    const records = hardState === undefined ? [] : [hardStateRecord(hardState)];
    const isTruncating = truncateFrom !== undefined && truncateFrom <= index.lastIndex;
    if (isTruncating) records.push(marker("truncateFrom", { index: truncateFrom, term: 0 }));
    if (records.length === 0 && entries.length === 0) return this.#flushed();
    const bodyBytes = bytesOf(records) + bytesOf(entries);
    if (bodyBytes > maxWriteBytes) {
      throw writeTooLarge({ bytes: bodyBytes, maxBytes: maxWriteBytes });
    }
    // Always accept a write into an empty queue: otherwise a write above the limit could never
    // succeed.
    const { maxQueuedBytes } = settings;
    if (this.#queuedBytes > 0 && this.#queuedBytes + bodyBytes > maxQueuedBytes) {
      throw queueFull({ queuedBytes: this.#queuedBytes, maxQueuedBytes });
    }
    // Add the batch before changing the index and the hard state. If the batch begins a new
    // segment, the checkpoint of that segment must describe the log before this write.
    const group = this.#addBatch(batchKinds.write, records, {
      entryCount: entries.length,
      bodyBytes,
    });
    if (isTruncating) index.truncateFrom(truncateFrom);
    for (const entry of entries) this.#addEntry(group, entry);
    if (hardState !== undefined) {
      this.#hardState = hardState;
      group.hardState = { value: hardState, sequence: group.sequence };
    }
    return group.durable.promise;
  }

  /** Moves the base of the log. Resolves when the compaction and all earlier writes are durable. */
  compact(base: EntryId): Promise<void> {
    const { index, onCompacted } = this.#parts;
    if (base.index <= index.base.index) return this.#flushed();
    const firstIndex = index.base.index + 1;
    // If the log does not contain the new base, none of its entries may be kept. Record that as a
    // truncation in the same batch, so that replay does not have to repeat the decision.
    const isEmptying = !index.has(base) && index.lastIndex >= firstIndex;
    const truncation = isEmptying ? [marker("truncateFrom", { index: firstIndex, term: 0 })] : [];
    const group = this.#addBatch(batchKinds.write, [...truncation, marker("compaction", base)]);
    group.compactedRuns = [
      ...(group.compactedRuns ?? []),
      ...index.runsUpTo(isEmptying ? base.index - 1 : base.index),
    ];
    if (isEmptying) index.truncateFrom(firstIndex);
    index.compactTo(base);
    // Determine the needed segment now, not when the compaction is durable. By then a later call
    // may have changed the index without being durable, and a crash would bring back entries whose
    // segment was deleted.
    const { neededSegmentId } = this;
    group.durable.promise.then(
      () => onCompacted(neededSegmentId),
      () => undefined,
    );
    return group.durable.promise;
  }

  /**
   * Appends a seal, an empty batch which proves that all earlier batches were durable. Without a
   * seal, recovery would mistake corruption of the last write for a torn write and drop the write.
   *
   * Does nothing while writes are queued.
   */
  async seal(): Promise<void> {
    // A batch proves only the groups before its own, so a seal must not share a group with a write.
    if (this.#groups.length > 0 || this.#isSealed || this.#hasFailed || this.#end.sequence === 0) {
      return;
    }
    await this.#addBatch(batchKinds.seal, []).durable.promise;
  }

  /** Returns the queued group with the record at this location, or undefined if it is on disk. */
  findGroup({ segmentId, offset }: EntryLocation): WriteGroup | undefined {
    return this.#groups.find(
      (group) =>
        group.segment.segmentId === segmentId && offset >= group.start && offset < group.offset,
    );
  }

  /** Resolves when the last segment of the log has a file. */
  ensureSegment(): Promise<void> {
    return ensureFile(this.#end.segment);
  }

  /**
   * Waits for the queued writes, seals the log and closes the file. Writes that wait for disk space
   * fail. Never rejects, because failures are reported to the callers of `write`.
   */
  async close(): Promise<void> {
    this.supply.close();
    await this.#flushed().catch(() => undefined);
    await this.seal().catch(() => undefined);
    clearTimeout(this.#sealTimer);
    await Promise.allSettled([this.#end.segment.creating, this.#next?.creating]);
    await this.#open?.file.close().catch(() => undefined);
    await this.#parts.slots.close();
  }

  /** Resolves when everything in the queue is durable. */
  #flushed(): Promise<void> {
    return this.#groups.at(-1)?.durable.promise ?? Promise.resolve();
  }

  /**
   * Queues a batch with these records. The caller then adds `entryCount` entries, which `bodyBytes`
   * includes.
   */
  #addBatch(
    kind: number,
    records: readonly LogRecord[],
    { entryCount = 0, bodyBytes = bytesOf(records) } = {},
  ): WriteGroup {
    if (kind === batchKinds.write) this.#makeRoom(BATCH_HEADER_BYTES + bodyBytes);
    if (this.#end.offset === SEGMENT_HEADER_BYTES && kind !== batchKinds.checkpoint) {
      this.#addCheckpoint();
    }
    const group = this.#openGroup();
    group.beginBatch({ kind, recordCount: records.length + entryCount, bodyBytes });
    for (const record of records) group.addRecord(record);
    this.#end = group;
    this.#queuedBytes += BATCH_HEADER_BYTES + bodyBytes;
    this.#isSealed = kind === batchKinds.seal;
    this.#schedule();
    return group;
  }

  #addEntry(group: WriteGroup, { kind, index, term, data }: Entry): void {
    const { segment, offset } = group;
    this.#parts.index.append({
      term,
      segmentId: segment.segmentId,
      offset,
      dataBytes: data.length,
    });
    group.addRecord({ kind: recordKinds[kind], index, term, data });
  }

  /**
   * Begins a segment with a checkpoint, so that it can be read after compaction has deleted the
   * previous ones.
   */
  #addCheckpoint(): void {
    const { base, lastIndex, lastTerm } = this.#parts.index;
    const tip = marker("tip", { index: lastIndex, term: lastTerm });
    this.#addBatch(batchKinds.checkpoint, [
      marker("base", base),
      tip,
      hardStateRecord(this.#hardState),
    ]);
  }

  /** Ends the segment if the batch does not fit, and prepares the next one before it is needed. */
  #makeRoom(batchBytes: number): void {
    const { offset, segment } = this.#end;
    const usedBytes =
      offset + batchBytes + reservedBytes + (offset === SEGMENT_HEADER_BYTES ? checkpointBytes : 0);
    if (usedBytes <= segment.sizeBytes) {
      if (usedBytes > segment.sizeBytes / 2) this.#prepareNext(0);
      return;
    }
    const next = this.#prepareNext(
      SEGMENT_HEADER_BYTES + checkpointBytes + batchBytes + reservedBytes,
    );
    // The end batch must wait for the next file, perhaps on a full disk. Give the end batch a group
    // of its own, so that the earlier writes do not wait with it.
    const before = this.#groups.at(-1);
    if (before !== undefined && next.create !== undefined) before.isClosed = true;
    const last = this.#addBatch(batchKinds.end, []);
    last.next = next;
    this.#end = {
      segment: next,
      offset: SEGMENT_HEADER_BYTES,
      crc: last.crc,
      sequence: last.sequence,
    };
    this.#next = undefined;
  }

  // Returns a next segment of at least this size, and starts to create its file if necessary.
  #prepareNext(neededBytes: number): Segment {
    if (this.#next !== undefined && this.#next.sizeBytes >= neededBytes) return this.#next;
    const { place, settings } = this.#parts;
    const sizeBytes =
      Math.ceil(Math.max(settings.segmentBytes, neededBytes) / segmentGranuleBytes) *
      segmentGranuleBytes;
    this.#next = planSegment(place, {
      sizeBytes,
      previous: this.#end.segment,
      replaced: this.#next,
    });
    this.supply.prepare(this.#next);
    return this.#next;
  }

  /** Reports that a file could not be created. About half a segment is usually still free then. */
  #warn(error: unknown): void {
    const { path, reason } = isQuorateError(error) ? error.details : { path: "", reason: error };
    const remainingBytes = Math.max(0, this.#end.segment.sizeBytes - this.#end.offset);
    const remedy =
      reason === "EMFILE" || reason === "ENFILE"
        ? "Close unused connections and files"
        : "Free space on the disk that holds the directory";
    const hint =
      `${remedy}: ${remainingBytes} bytes can still be written. ` +
      "Until then a leader accepts no commands. A restart is not necessary.";
    const details = { file: String(path), reason: String(reason), remainingBytes, hint };
    this.#parts.settings.onEvent({ type: "nextSegmentFailed", ...details });
  }

  // Returns the group that accepts the next batch, and begins a new group if necessary.
  #openGroup(): WriteGroup {
    const last = this.#groups.at(-1);
    const isBeingWritten = this.#isWriting && this.#groups.length === 1;
    if (last !== undefined && !isBeingWritten && !last.isFull) return last;
    const group = new WriteGroup(this.#end, this.#spareBuffer);
    this.#spareBuffer = undefined;
    this.#groups.push(group);
    return group;
  }

  /** Starts writing on the next tick, so that all writes of the current tick share one sync. */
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
      this.#queuedBytes -= group.sizeBytes;
      this.#spareBuffer = group.reusableBuffer ?? this.#spareBuffer;
      group.durable.resolve();
    }
    this.#isWriting = false;
    this.#isScheduled = false;
    if (!this.#isSealed) this.#sealWhenQuiet();
  }

  async #writeGroup(group: WriteGroup): Promise<void> {
    const { segment, hardState } = group;
    // Create the next segment before the end batch is written. Otherwise a crash could leave an end
    // batch without a next segment, which recovery rejects as a lost segment.
    if (group.next !== undefined) {
      await this.supply.provide(group.next, () => this.#compactEarly(segment));
    }
    const file = this.#open?.segment === segment ? this.#open.file : await this.#switchTo(segment);
    try {
      await file.write(group.bytes, group.start);
      await file.datasync();
    } catch (cause) {
      throw storageFailed({ action: "write and sync", path: segment.path, cause });
    }
    // The slot is written after the log is synced. A slot that survived a crash without its batch
    // would make recovery report a lost vote.
    if (hardState !== undefined) {
      await this.#parts.slots.record(hardState.value, hardState.sequence);
    }
  }

  /**
   * Frees disk space while the end batch of the segment `full` waits for the next segment.
   *
   * A queued compaction would free space, but its record is behind the end batch and cannot be
   * written. To end this deadlock, the slots record the part of the compaction that covers durable
   * entries. The segments before that part can then be deleted.
   */
  async #compactEarly(full: Segment): Promise<void> {
    const runs = this.#groups.flatMap(({ compactedRuns }) => compactedRuns ?? []);
    const run = runs.findLast(({ segmentId }) => segmentId <= full.segmentId);
    if (run === undefined) return;
    await this.#parts.slots.recordBase({ index: run.firstIndex, term: run.term });
    this.#parts.onCompacted(run.segmentId);
  }

  async #switchTo(segment: Segment): Promise<OpenFile> {
    const { path } = segment;
    await this.supply.provide(segment);
    await this.#open?.file.close();
    this.#open = undefined;
    const file = await this.#parts.place.fileSystem
      .open(path, "writeThrough")
      .catch(failedTo({ action: "open the segment", path }));
    this.#open = { segment, file };
    void this.#measureFreeSpace();
    return file;
  }

  /** No write depends on the result, so a slow or failed measurement must not affect a write. */
  async #measureFreeSpace(): Promise<void> {
    const { fileSystem, directory } = this.#parts.place;
    this.freeBytes = await fileSystem.freeBytes?.(directory).catch(() => undefined);
  }

  /**
   * Rejects all queued writes and stops the writer.
   *
   * A failed sync is never retried. The kernel may have discarded the data that it could not write,
   * so a second sync could succeed although the entries are not on disk.
   */
  #fail(cause: unknown): void {
    this.#hasFailed = true;
    const failure = this.#parts.onFailure(cause);
    for (const group of this.#groups.splice(0)) group.durable.reject(failure);
  }

  #sealWhenQuiet(): void {
    this.#sealTimer?.refresh();
    this.#sealTimer ??= setTimeout(
      () => void this.seal().catch(() => undefined),
      this.#parts.settings.sealAfterMs,
    ).unref();
  }
}

/** Returns a record without data. */
function marker(kind: keyof typeof recordKinds, { index, term }: EntryId): LogRecord {
  return { kind: recordKinds[kind], index, term, data: noData };
}

function hardStateRecord({ term, votedFor }: HardState): LogRecord {
  if (votedFor === undefined) return marker("noVote", { index: 0, term });
  return { kind: recordKinds.vote, index: 0, term, data: new TextEncoder().encode(votedFor) };
}

function bytesOf(records: readonly { readonly data: Uint8Array }[]): number {
  return records.reduce((sum, { data }) => sum + RECORD_OVERHEAD_BYTES + data.length, 0);
}
