// Tracks the versions of a database. Each version consists of the database file plus a prefix of
// the WAL:
//
//   frames   | in the last checkpoint | committed | sealed batches | open batch |
//                                                 ^                             ^
//                                  readers see this                the writer sees this
//
// For every version of every page, this module records where it's stored and what its checksum
// should be.

import type { PageHash } from "../pages/page-hash.ts";
import type { DatabaseFiles, PagePlace } from "../wal/database-files.ts";
import type { WalHeader } from "../wal/wal-index.ts";
import type { Catalog, Summary } from "./summary.ts";

export type PageVersion = PagePlace & { readonly checksum: number };
export type FrameVersion = PageVersion & { readonly frame: number };

/** The state of the database after a batch. */
export type Version = {
  readonly header: WalHeader;
  readonly summary: Summary;
  /**
   * The pages that changed since the previous version. For the committed version, these are the
   * pages that differ from the database file.
   */
  readonly pages: Map<number, FrameVersion>;
};

/**
 * The state of the database after the leader's most recent transaction. Its checksums haven't been
 * computed yet.
 */
export type Pending = { readonly header: WalHeader; readonly catalog: Catalog };

export class Versions {
  readonly files: DatabaseFiles;
  committed: Version;
  pending: Pending;
  /** Called after each commit with the pages that changed. */
  onCommit: ((pages: Version["pages"]) => void) | undefined;
  /** The number of times that `dropFrames` has renumbered the frames. */
  dropCount = 0;
  /** Versions that are sealed but not yet committed, oldest first. */
  #sealed: readonly Version[] = [];

  constructor(files: DatabaseFiles, summary: Summary) {
    const header = files.index.newHeader({ frameCount: 0, pageCount: summary.pageCount });
    this.files = files;
    this.committed = { header, summary, pages: new Map() };
    this.pending = { header, catalog: summary.catalog };
  }

  /** The most recently sealed version, or the committed version if none are sealed. */
  get latest(): Version {
    return this.#sealed.at(-1) ?? this.committed;
  }

  /**
   * Looks up a page in the committed version. Returns undefined if it's past the end of the
   * database.
   */
  findCommitted(pageNumber: number): PageVersion | undefined {
    if (pageNumber > this.committed.summary.pageCount) return undefined;
    const inWal = this.committed.pages.get(pageNumber);
    if (inWal !== undefined) return inWal;
    return { pageNumber, frame: undefined, checksum: this.files.storedChecksum(pageNumber) };
  }

  /** Like `findCommitted`, but looks in the `latest` version. */
  findLatest(pageNumber: number): PageVersion | undefined {
    for (const { summary, pages } of this.#sealed.toReversed()) {
      if (pageNumber > summary.pageCount) return undefined;
      const changed = pages.get(pageNumber);
      if (changed !== undefined) return changed;
    }
    return this.findCommitted(pageNumber);
  }

  /** Updates `hash` to remove the pages that are lost when `latest` is truncated to `pageCount`. */
  truncateHash(hash: PageHash, pageCount: number): void {
    for (let removed = this.latest.summary.pageCount; removed > pageCount; removed -= 1) {
      hash.toggle(removed, this.findLatest(removed)?.checksum ?? 0);
    }
  }

  addSealed(version: Version): void {
    this.#sealed = [...this.#sealed, version];
  }

  /** Commits the oldest sealed version. */
  confirm(): void {
    const [oldest, ...later] = this.#sealed;
    if (oldest === undefined) {
      throw new Error("`confirm()` was called, but there's no sealed version to commit");
    }
    this.#sealed = later;
    const { pages, summary } = this.committed;
    for (const [pageNumber, page] of oldest.pages) pages.set(pageNumber, page);
    if (oldest.summary.pageCount < summary.pageCount) removeBeyond(pages, oldest.summary.pageCount);
    this.committed = { ...oldest, pages };
    this.onCommit?.(oldest.pages);
  }

  /**
   * Discards all uncommitted versions. Their frames stay in the WAL until new ones overwrite them.
   */
  undo(): void {
    const { header, summary } = this.committed;
    this.#sealed = [];
    this.rewindTo({ header, catalog: summary.catalog });
  }

  /**
   * Rewinds `pending` to an earlier value. The discarded transactions must not have been sealed.
   */
  rewindTo({ header, catalog }: Pending): void {
    this.pending = { header: this.files.index.newHeader(header), catalog };
  }

  /**
   * Removes frames from the front of the WAL once a checkpoint has copied them to the database
   * file.
   */
  dropFrames(dropped: number): void {
    const { files, pending } = this;
    this.dropCount += 1;
    files.dropFrames({ dropped, kept: pending.header.frameCount - dropped });
    const moved = ({ frameCount, pageCount }: WalHeader) =>
      files.index.newHeader({ frameCount: frameCount - dropped, pageCount });
    const movedVersion = ({ header, summary, pages }: Version): Version => {
      const kept = new Map<number, FrameVersion>();
      for (const { pageNumber, frame, checksum } of pages.values()) {
        if (frame > dropped) kept.set(pageNumber, { pageNumber, frame: frame - dropped, checksum });
      }
      return { header: moved(header), summary, pages: kept };
    };
    this.committed = movedVersion(this.committed);
    this.#sealed = this.#sealed.map(movedVersion);
    this.pending = { ...pending, header: moved(pending.header) };
  }
}

function removeBeyond(pages: Map<number, FrameVersion>, pageCount: number): void {
  for (const pageNumber of pages.keys()) {
    if (pageNumber > pageCount) pages.delete(pageNumber);
  }
}
