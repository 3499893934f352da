// The engine's side of a checkpoint. The engine passes committed WAL pages to the store, which
// copies them to the database file while writes continue. It then drops the copied frames from the
// front of the WAL.

import { checksumOf, PAGE_BYTES } from "../pages/page.ts";
import { encodeHeader, encodeRecord } from "../pages/page-stream.ts";
import type { Versions } from "./versions.ts";

export type Checkpoint = {
  /** The snapshot's header and page records. Pages are read lazily. */
  readonly chunks: Iterable<Uint8Array>;
  /** Must be called exactly once, after the store has either committed the snapshot or failed. */
  readonly end: (isStored: boolean) => void;
};

/**
 * If the WAL grows to this multiple of its normal size during a checkpoint, writes block until the
 * checkpoint finishes.
 */
const OVERLOAD_FACTOR = 4;
/** The leader starts throttling writes when the WAL reaches this multiple of its normal size. */
const BEHIND_FACTOR = 3;

export class Checkpoints {
  readonly #versions: Versions;
  readonly #dueFrames: () => number;
  /**
   * The number of frames at the start of the WAL that have already been copied to the database
   * file.
   */
  #storedFrames = 0;
  /** The size of the database file in pages. */
  #storedPages: number;
  #isInProgress = false;
  /** True if the WAL still held frames from an earlier checkpoint when the latest one started. */
  #hasMissedTrim = false;

  /** A checkpoint is due once it would copy `dueFrames()` frames or free that many pages. */
  constructor(versions: Versions, dueFrames: () => number) {
    this.#versions = versions;
    this.#dueFrames = dueFrames;
    this.#storedPages = versions.committed.header.pageCount;
  }

  /** The number of committed frames that haven't been copied to the database file yet. */
  get unstoredFrames(): number {
    return this.#versions.committed.header.frameCount - this.#storedFrames;
  }

  get isDue(): boolean {
    // Count freed pages too. Only a checkpoint can shrink the file, and on a full disk there may be
    // no more writes to trigger one.
    const freedPages = this.#storedPages - this.#versions.committed.header.pageCount;
    return !this.#isInProgress && Math.max(this.unstoredFrames, freedPages) >= this.#dueFrames();
  }

  get isInProgress(): boolean {
    return this.#isInProgress;
  }

  /** Returns true if this frame has been checkpointed but not yet dropped by `trim`. */
  hasStored(frame: number): boolean {
    return frame <= this.#storedFrames;
  }

  /** True if the next checkpoint would copy at least twice the usual number of frames. */
  get isOverdue(): boolean {
    return this.isDue && this.unstoredFrames >= 2 * this.#dueFrames();
  }

  /** True if frames from more than one checkpoint are waiting to be dropped by `trim`. */
  get isTrimOverdue(): boolean {
    return this.#hasMissedTrim && this.#canTrim;
  }

  get #canTrim(): boolean {
    if (this.#storedFrames === 0 || this.#isInProgress) return false;
    // Don't trim if that means moving a large transaction's frames, which would block the thread.
    // The next checkpoint is already due and will leave fewer frames to move.
    const kept = this.#versions.pending.header.frameCount - this.#storedFrames;
    return kept <= OVERLOAD_FACTOR * this.#dueFrames();
  }

  /** True if the WAL is approaching its size limit while a checkpoint is still running. */
  get isBehind(): boolean {
    const { frameCount } = this.#versions.pending.header;
    return this.#isInProgress && frameCount >= BEHIND_FACTOR * this.#dueFrames();
  }

  /**
   * True if writes have to wait for the current checkpoint. Without this backpressure, the WAL
   * could grow without bound on a slow disk.
   */
  get isOverloaded(): boolean {
    const { frameCount } = this.#versions.pending.header;
    return this.#isInProgress && frameCount >= OVERLOAD_FACTOR * this.#dueFrames();
  }

  /**
   * Starts a checkpoint of the committed version. Corrupted frames are reported, but are still
   * stored with their expected checksums so that they can be repaired later in the database file.
   */
  begin(onCorruption?: (pageNumber: number) => void): Checkpoint {
    const { files, committed } = this.#versions;
    const { frameCount, pageCount } = committed.header;
    const changed = [...committed.pages.values()]
      .filter(({ frame }) => frame > this.#storedFrames)
      .toSorted((one, other) => one.pageNumber - other.pageNumber);
    function* chunks(): Generator<Uint8Array> {
      const { generation } = files.name;
      yield encodeHeader({ kind: "changes", pageCount, recordCount: changed.length, generation });
      const page = new Uint8Array(PAGE_BYTES);
      for (const version of changed) {
        files.read(version, page);
        if (checksumOf(page) !== version.checksum) onCorruption?.(version.pageNumber);
        yield encodeRecord({ ...version, page });
      }
    }
    this.#isInProgress = true;
    this.#hasMissedTrim = this.#storedFrames > 0;
    const end = (isStored: boolean): void => {
      this.#isInProgress = false;
      if (!isStored) return;
      this.#storedFrames = frameCount;
      this.#storedPages = pageCount;
    };
    return { chunks: chunks(), end };
  }

  /**
   * Drops any checkpointed frames from the WAL. This renumbers the remaining frames, so it must not
   * be called during a transaction, capture or patch.
   */
  trim(): void {
    if (!this.#canTrim) return;
    const dropped = this.#storedFrames;
    const { files, pending } = this.#versions;
    const kept = pending.header.frameCount - dropped;
    this.#versions.dropFrames(dropped);
    this.#storedFrames = 0;
    // Only shrink the WAL file if it's unusually large, because overwriting is faster than
    // appending.
    if (dropped > OVERLOAD_FACTOR * this.#dueFrames()) files.shrinkWal(kept);
  }
}
