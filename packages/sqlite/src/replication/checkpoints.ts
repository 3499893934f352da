// The engine's half of a checkpoint. It passes the committed pages of the WAL to the store, which
// copies them to the database file. Writes continue meanwhile. Afterwards, the engine drops those
// frames from the front of the WAL.

import { checksumOf, PAGE_BYTES } from "../pages/page.ts";
import { encodeHeader, encodeRecord } from "../pages/page-stream.ts";
import type { Versions } from "./versions.ts";

export type Checkpoint = {
  /** The header and the records of a snapshot. The pages are read on demand. */
  readonly chunks: Iterable<Uint8Array>;
  /** Call it once, when the store has committed the snapshot or has failed. */
  readonly end: (isStored: boolean) => void;
};

/** Writes wait for a checkpoint in progress if the WAL has this many times its usual size. */
const OVERLOAD_FACTOR = 4;
/** From this factor on, the leader slows its writes. */
const BEHIND_FACTOR = 3;

export class Checkpoints {
  /** The number of checkpoints that have begun. Each of them may change the database file. */
  begun = 0;
  readonly #versions: Versions;
  readonly #dueFrames: () => number;
  /** The first frames of the WAL, whose pages are in the database file too. */
  #storedFrames = 0;
  /** The size of the database file. */
  #storedPages: number;
  #isInProgress = false;
  /** True if the WAL still had stored frames when the latest checkpoint began. */
  #hasMissedTrim = false;

  /** A checkpoint is due when it would store `dueFrames()` frames, or free as many pages. */
  constructor(versions: Versions, dueFrames: () => number) {
    this.#versions = versions;
    this.#dueFrames = dueFrames;
    this.#storedPages = versions.committed.header.pageCount;
  }

  /** The committed frames whose pages are only in the WAL. */
  get unstoredFrames(): number {
    return this.#versions.committed.header.frameCount - this.#storedFrames;
  }

  get isDue(): boolean {
    // Only a checkpoint shrinks the file, and on a full disk no further write may cause one.
    const freedPages = this.#storedPages - this.#versions.committed.header.pageCount;
    return !this.#isInProgress && Math.max(this.unstoredFrames, freedPages) >= this.#dueFrames();
  }

  get isInProgress(): boolean {
    return this.#isInProgress;
  }

  /** True if a checkpoint has copied this frame, and `trim` has not dropped it yet. */
  hasStored(frame: number): boolean {
    return frame <= this.#storedFrames;
  }

  /** True if a checkpoint would store twice the usual number of frames. */
  get isOverdue(): boolean {
    return this.isDue && this.unstoredFrames >= 2 * this.#dueFrames();
  }

  /** True if `trim` would drop the frames of more than one checkpoint. */
  get isTrimOverdue(): boolean {
    return this.#hasMissedTrim && this.#canTrim;
  }

  get #canTrim(): boolean {
    if (this.#storedFrames === 0 || this.#isInProgress) return false;
    // Moving the frames of a large transaction would block the thread. The next checkpoint is
    // already due, and it leaves fewer frames.
    const kept = this.#versions.pending.header.frameCount - this.#storedFrames;
    return kept <= OVERLOAD_FACTOR * this.#dueFrames();
  }

  /** True if the WAL nears its limit before the checkpoint in progress has ended. */
  get isBehind(): boolean {
    const { frameCount } = this.#versions.pending.header;
    return this.#isInProgress && frameCount >= BEHIND_FACTOR * this.#dueFrames();
  }

  /** True if writes must wait. Otherwise the WAL on a slow disk would grow without limit. */
  get isOverloaded(): boolean {
    const { frameCount } = this.#versions.pending.header;
    return this.#isInProgress && frameCount >= OVERLOAD_FACTOR * this.#dueFrames();
  }

  /**
   * Begins a checkpoint of the committed version. A corrupted frame is reported, and is stored with
   * its expected checksum, so that the page can still be repaired in the file.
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
    this.begun += 1;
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
   * Drops the stored frames from the WAL, if there are any. This renumbers the other frames, so no
   * transaction, capture or patch may be in progress.
   */
  trim(): void {
    if (!this.#canTrim) return;
    const dropped = this.#storedFrames;
    const { files, pending } = this.#versions;
    const kept = pending.header.frameCount - dropped;
    this.#versions.dropFrames(dropped);
    this.#storedFrames = 0;
    // A WAL of the usual size keeps its space, because overwriting is faster than appending.
    if (dropped > OVERLOAD_FACTOR * this.#dueFrames()) files.shrinkWal(kept);
  }
}
