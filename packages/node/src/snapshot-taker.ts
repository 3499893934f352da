// Takes snapshots of the state machine in slices of limited size. Between two slices, the node continues to work. Thesis
// 5.1.

import {
  type Clock,
  QuorateError,
  type SnapshotContent,
  type SnapshotPosition,
  type SnapshotStore,
  type StoredSnapshot,
} from "@quorate/contracts";
import { snapshotBytes, snapshotPieces } from "@quorate/contracts/adapter-kit";
import type { Entry } from "@quorate/core";

const KiB = 1024;
const MiB = 1024 * KiB;

/** Bytes of the state that are produced in one turn of the event loop. The last piece may exceed this. */
const SLICE_BYTES = 64 * KiB;

/** A snapshot is due when the log since the latest one has this many times its size, within the limits below. */
const GROWTH_FACTOR = 2;
/** Prevents constant snapshots of a small state. */
const MIN_GROWTH_BYTES = 16 * MiB;
/** Limits the log that is applied again after a restart. */
const MAX_GROWTH_BYTES = 1024 * MiB;
/** Counted for each entry besides its data, so that the limits in bytes also limit the number of small entries. */
const ENTRY_OVERHEAD_BYTES = 64;

type TakerParts = {
  readonly store: SnapshotStore;
  readonly clock: Pick<Clock, "defer">;
  readonly everyEntries?: number | undefined;
  /** Captures the current state and its position in the log. */
  readonly capture: () => Captured;
};

/** A state and its place in the log. */
type Captured = {
  readonly position: SnapshotPosition;
  /** Bytes of all entries up to there, by the node's count. */
  readonly totalBytes: number;
  readonly content: SnapshotContent;
};

/** How far a log has come: its last applied entry, and the bytes of all entries up to there. */
export type LogExtent = { readonly index: number; readonly totalBytes: number };

/** The latest snapshot, and the node's count of bytes when the log was there. */
type Latest = LogExtent & { readonly sizeBytes: number };

/** Takes snapshots of one state machine, one at a time. */
export class SnapshotTaker {
  readonly #parts: TakerParts;
  #latest: Latest;
  #pending = 0;
  #previous: Promise<unknown> = Promise.resolve();

  constructor(parts: TakerParts, { index, sizeBytes }: Pick<StoredSnapshot, "index" | "sizeBytes">) {
    this.#parts = parts;
    this.#latest = { index, sizeBytes, totalBytes: 0 };
  }

  /** True if the log has grown enough for a snapshot. Call it again whenever one is finished. Thesis 5.1.2. */
  isDue({ index, totalBytes }: LogExtent): boolean {
    const entries = index - this.#latest.index;
    if (this.#pending > 0 || entries <= 0) return false;
    const { everyEntries = Number.POSITIVE_INFINITY } = this.#parts;
    const grownBytes = totalBytes - this.#latest.totalBytes + entries * ENTRY_OVERHEAD_BYTES;
    const wantedBytes = Math.max(MIN_GROWTH_BYTES, GROWTH_FACTOR * this.#latest.sizeBytes);
    return entries >= everyEntries || grownBytes >= Math.min(MAX_GROWTH_BYTES, wantedBytes);
  }

  /** Records a snapshot that was taken here or received, with the node's count of bytes up to there. */
  noteLatest({ index, sizeBytes }: StoredSnapshot, totalBytes: number): void {
    if (index > this.#latest.index) this.#latest = { index, sizeBytes, totalBytes };
  }

  /** Stores the state of this moment, or of the moment when the snapshot under way is finished; resolves when durable. */
  take(): Promise<StoredSnapshot> {
    this.#pending += 1;
    const taken = this.#pending === 1 ? this.#take() : this.#previous.then(() => this.#take());
    this.#previous = taken.then(
      () => this.#settled(),
      () => this.#settled(),
    );
    return taken;
  }

  #settled(): void {
    this.#pending -= 1;
  }

  async #take(): Promise<StoredSnapshot> {
    const { store, clock } = this.#parts;
    const { position, totalBytes, content } = this.#captured();
    const writer = await store.create(position);
    try {
      for (const slice of slices(content)) {
        await writer.write(slice);
        // Only yield to the event loop after a full slice. A shorter one is the last one or the rest of a split piece.
        if (slice.byteLength === SLICE_BYTES) await new Promise<void>((resolve) => clock.defer(resolve));
      }
      const stored = await writer.commit();
      this.noteLatest(stored, totalBytes);
      return stored;
    } catch (error) {
      await writer.abort();
      throw error;
    }
  }

  #captured(): Captured {
    try {
      return this.#parts.capture();
    } catch (cause) {
      throw snapshotFailed(cause);
    }
  }
}

/** The content in slices of at most `SLICE_BYTES`, each of which is made when it is asked for. */
function* slices(content: SnapshotContent): Generator<Uint8Array> {
  let pieces: Uint8Array[] = [];
  let sizeBytes = 0;
  for (const piece of guarded(snapshotPieces(content))) {
    pieces.push(piece);
    sizeBytes += piece.byteLength;
    if (sizeBytes < SLICE_BYTES) continue;
    yield* cut(snapshotBytes(pieces));
    pieces = [];
    sizeBytes = 0;
  }
  yield* cut(snapshotBytes(pieces));
}

function* cut(bytes: Uint8Array): Generator<Uint8Array> {
  for (let offset = 0; offset < bytes.byteLength; offset += SLICE_BYTES) {
    yield bytes.subarray(offset, offset + SLICE_BYTES);
  }
}

/** Yields the state machine's pieces. Marks its errors, to distinguish them from disk failures. */
function* guarded(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  try {
    yield* pieces;
  } catch (cause) {
    throw snapshotFailed(cause);
  }
}

function snapshotFailed(cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_FAILED",
    message: `the state machine could not make its snapshot: ${cause instanceof Error ? cause.message : String(cause)}`,
    hint: "a state machine must not throw while it is asked for its state: fix it before restarting",
    cause,
  });
}

type Mark = { readonly index: number; readonly totalBytes: number };

/** Marks lie this far apart, so that their number is bounded by the length of the log in bytes. */
const MARK_BYTES = 64 * 1024;

/** Counts the bytes of the entries applied since the start, to find the index from which the log has a given size. */
export class LogVolume {
  #totalBytes = 0;
  /** Measurements for earlier entries, oldest first. */
  #marks: Mark[] = [];

  get totalBytes(): number {
    return this.#totalBytes;
  }

  /** Entries were applied. */
  add(entries: readonly Entry[]): void {
    for (const { index, data } of entries) {
      const { totalBytes = Number.NEGATIVE_INFINITY } = this.#marks.at(-1) ?? {};
      if (this.#totalBytes - totalBytes >= MARK_BYTES) {
        this.#marks.push({ index: index - 1, totalBytes: this.#totalBytes });
      }
      this.#totalBytes += data.byteLength;
    }
  }

  /**
   * The lowest index behind which, up to `upTo`, there are known to be at most `bytes`; 0 if they are not known to be more.
   * Off by one mark at most, to the side of fewer bytes.
   */
  reach(upTo: number, bytes: number): number {
    const end = this.#marks.find(({ index }) => index >= upTo)?.totalBytes ?? this.#totalBytes;
    const place = this.#marks.findIndex(({ totalBytes }) => end - totalBytes <= bytes);
    if (place === 0) return 0;
    return Math.min(upTo, this.#marks[place]?.index ?? upTo);
  }

  /** The log begins behind `index` now. */
  forget(index: number): void {
    const place = this.#marks.findLastIndex((mark) => mark.index <= index);
    this.#marks = this.#marks.slice(Math.max(0, place));
  }
}
