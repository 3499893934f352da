// Divides the leader's transactions into effect batches. Usually, a batch has all transactions
// since the previous batch. A large transaction gets batches of its own, so that it is never whole
// in memory.

import { PAGE_BYTES } from "../pages/page.ts";
import type { TransactionSize } from "../space/admission.ts";
import type { WalHeader } from "../wal/wal-index.ts";
import { Capture, type Captured } from "./capture.ts";
import type { Pending, Versions } from "./versions.ts";

export type BatchLimits = {
  /** A transaction that adds more frames than this to the WAL is large. */
  readonly largeFrames: number;
  /** The pages in each part of a large transaction. */
  readonly partPages: number;
};

/** The estimated size of the effects of one frame. Most frames change a few bytes of their page. */
const BYTES_PER_FRAME = 256;

export class PendingWrites {
  readonly #versions: Versions;
  readonly #limits: BatchLimits;
  /** Empty, or the transactions before a large transaction, and then that transaction. */
  #captures: readonly Capture[] = [];

  constructor(versions: Versions, limits: BatchLimits) {
    this.#versions = versions;
    this.#limits = limits;
  }

  /** True until the last part of a large transaction is sealed. No transaction may run so long. */
  get isSpreading(): boolean {
    return this.#captures.length > 0;
  }

  /** See `Engine.hasBacklog`. */
  get hasBacklog(): boolean {
    return this.#captures.length > 1 || this.#captures[0]?.isAtLastPart === false;
  }

  /** A large transaction counts as nothing, so that the calls of tables can share its batches. */
  get unsealedBytes(): number {
    if (this.isSpreading) return 0;
    const { pending, latest } = this.#versions;
    return (pending.header.frameCount - latest.header.frameCount) * BYTES_PER_FRAME;
  }

  /** Describes the transaction that SQLite has committed on top of the pending version. */
  sizeOf({ frameCount, pageCount }: WalHeader): TransactionSize {
    const before = this.#versions.pending.header;
    const frames = frameCount - before.frameCount;
    const isLarge = frames > this.#limits.largeFrames;
    return { sizeBytes: frames * PAGE_BYTES, isLarge, grows: pageCount > before.pageCount };
  }

  /** Frees the space of a large transaction that was taken back. No transaction may be open. */
  releaseFrames(): void {
    const { files, pending } = this.#versions;
    const { frameCount } = pending.header;
    if (files.allocatedFrames - frameCount > this.#limits.largeFrames) files.shrinkWal(frameCount);
  }

  /** Makes the result of a transaction the pending version. */
  add(end: Pending): void {
    const versions = this.#versions;
    const start = versions.pending;
    const afterFrames = start.header.frameCount;
    versions.pending = end;
    if (end.header.frameCount - afterFrames <= this.#limits.largeFrames) return;
    // The callers of the earlier transactions get their results with the next batch. So that batch
    // must publish their writes.
    const large = new Capture(versions, { afterFrames, end }, this.#limits.partPages);
    this.#captures = [this.#captureUpTo(start), large];
  }

  /** Returns the effects of the next batch, or undefined if nothing was written. */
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
