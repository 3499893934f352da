// Groups the leader's transactions into effect batches. A batch normally contains every transaction
// since the previous batch, but a large transaction is spread over its own batches so that it never
// has to be held in memory all at once.

import { PAGE_BYTES } from "../pages/page.ts";
import type { TransactionSize } from "../space/admission.ts";
import type { WalHeader } from "../wal/wal-index.ts";
import { Capture, type Captured } from "./capture.ts";
import type { Pending, Versions } from "./versions.ts";

export type BatchLimits = {
  /** A transaction counts as large if it appends more than this many frames to the WAL. */
  readonly largeFrames: number;
  /** The number of pages in each part of a large transaction. */
  readonly partPages: number;
};

/**
 * The estimated size of one frame once it's encoded as a diff. Most frames only change a few bytes
 * of their page.
 */
const BYTES_PER_FRAME = 256;

export class PendingWrites {
  readonly #versions: Versions;
  readonly #limits: BatchLimits;
  /**
   * Empty unless a large transaction is being sent. In that case it holds one capture for the
   * preceding transactions, followed by one for the large transaction.
   */
  #captures: readonly Capture[] = [];

  constructor(versions: Versions, limits: BatchLimits) {
    this.#versions = versions;
    this.#limits = limits;
  }

  /**
   * True until the final part of a large transaction has been sealed. No other transaction may run
   * in the meantime.
   */
  get isSpreading(): boolean {
    return this.#captures.length > 0;
  }

  /** See `Engine.hasBacklog`. */
  get hasBacklog(): boolean {
    return this.#captures.length > 1 || this.#captures[0]?.isAtLastPart === false;
  }

  /**
   * The estimated size of the unsealed writes. A large transaction counts as zero, so that table
   * operations can still share its batches.
   */
  get unsealedBytes(): number {
    if (this.isSpreading) return 0;
    const { pending, latest } = this.#versions;
    return (pending.header.frameCount - latest.header.frameCount) * BYTES_PER_FRAME;
  }

  /** Measures the transaction that SQLite has just committed on top of the pending version. */
  sizeOf({ frameCount, pageCount }: WalHeader): TransactionSize {
    const before = this.#versions.pending.header;
    const frames = frameCount - before.frameCount;
    const isLarge = frames > this.#limits.largeFrames;
    return { sizeBytes: frames * PAGE_BYTES, isLarge, grows: pageCount > before.pageCount };
  }

  /**
   * Frees the WAL space used by a large transaction that was discarded. Must not be called while a
   * transaction is open.
   */
  releaseFrames(): void {
    const { files, pending } = this.#versions;
    const { frameCount } = pending.header;
    if (files.allocatedFrames - frameCount > this.#limits.largeFrames) files.shrinkWal(frameCount);
  }

  /** Advances the pending version to include a completed transaction. */
  add(end: Pending): void {
    const versions = this.#versions;
    const start = versions.pending;
    const afterFrames = start.header.frameCount;
    versions.pending = end;
    if (end.header.frameCount - afterFrames <= this.#limits.largeFrames) return;
    // Capture the earlier transactions separately. Their callers will get results with the next
    // batch, so that batch has to make their writes visible.
    const large = new Capture(versions, { afterFrames, end }, this.#limits.partPages);
    this.#captures = [this.#captureUpTo(start), large];
  }

  /** Returns the effects for the next batch, or undefined if nothing was written. */
  seal(): Captured | undefined {
    const { pending, latest } = this.#versions;
    const [capture, ...later] = this.#captures;
    if (capture === undefined) {
      const hasFrames = pending.header.frameCount > latest.header.frameCount;
      const hasWritten = hasFrames || pending.catalog !== latest.summary.catalog;
      return hasWritten ? this.#captureUpTo(pending).next() : undefined;
    }
    if (capture.isAtLastPart) this.#captures = later;
    return capture.next();
  }

  undo(): void {
    this.#captures = [];
    this.#versions.undo();
  }

  #captureUpTo(end: Pending): Capture {
    const afterFrames = this.#versions.latest.header.frameCount;
    return new Capture(this.#versions, { afterFrames, end });
  }
}
