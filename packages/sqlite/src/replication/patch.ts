// The follower's side of replication, which applies a change's diffs to the committed pages and
// appends the results to the WAL. Readers don't see any of the new pages until the final part has
// been added.

import { QuorateError } from "@quorate/contracts";
import { checksumOf } from "../pages/page.ts";
import { applyDifference } from "../pages/page-diff.ts";
import { PageHash } from "../pages/page-hash.ts";
import { NewFrames } from "../wal/database-files.ts";
import type { ChangedPage, Part } from "./effects.ts";
import { readSummary, type Summary } from "./summary.ts";
import type { FrameVersion, Versions } from "./versions.ts";

export class Patch {
  /** Pages that didn't match the leader's checksum after patching. */
  readonly corrupted: number[] = [];
  readonly #versions: Versions;
  readonly #hash: PageHash;
  readonly #pages = new Map<number, FrameVersion>();
  #frameCount: number;

  /** The caller must ensure that there are no pending writes. */
  constructor(versions: Versions) {
    this.#versions = versions;
    this.#hash = new PageHash(versions.committed.summary.hash);
    this.#frameCount = versions.committed.header.frameCount;
  }

  /**
   * Applies one part. If this throws, the committed version is unchanged, so it's safe to start
   * over with a new `Patch`.
   */
  add({ pages, isLast, rest }: Part): void {
    const frames = new NewFrames(Uint32Array.from(pages, ({ pageNumber }) => pageNumber));
    const afterFrames = this.#frameCount;
    for (const [position, page] of pages.entries()) this.#patch(page, frames.page(position));
    this.#versions.files.addFrames(afterFrames, frames);
    if (isLast) this.#publish(readSummary(rest, this.#versions.committed.summary));
  }

  /** `target` must be zero-filled, because new pages are diffed against zeros. */
  #patch({ pageNumber, checksum, difference }: ChangedPage, target: Uint8Array): void {
    const previous = this.#versions.findCommitted(pageNumber);
    if (previous !== undefined) {
      this.#versions.files.read(previous, target);
      this.#hash.toggle(pageNumber, previous.checksum);
    }
    applyDifference(target, difference);
    if (checksumOf(target) !== checksum) this.corrupted.push(pageNumber);
    this.#hash.toggle(pageNumber, checksum);
    this.#frameCount += 1;
    this.#pages.set(pageNumber, { pageNumber, frame: this.#frameCount, checksum });
  }

  #publish(summary: Summary): void {
    const versions = this.#versions;
    const { pageCount } = summary;
    versions.truncateHash(this.#hash, pageCount);
    if (this.#hash.toString() !== summary.hash) throw checksumsCorrupted(versions);
    const header = versions.files.index.newHeader({ frameCount: this.#frameCount, pageCount });
    versions.addSealed({ header, summary, pages: this.#pages });
    versions.confirm();
    versions.pending = { header, catalog: summary.catalog };
  }
}

function checksumsCorrupted({ files }: Versions): QuorateError {
  return new QuorateError({
    code: "QUORATE_STATE_CORRUPT",
    message: `the checksums for the database in "${files.name.directory}" don't match the leader's`,
    hint:
      "check the disk, then move this node's data directory aside so that it copies the " +
      "database again. Any writes that exist only on this node will be lost",
  });
}
