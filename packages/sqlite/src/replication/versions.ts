// The versions of a database. Each version is the database file and a prefix of the WAL:
//
//   frames   | in the last checkpoint | committed | sealed batches | open batch |
//                                                 ^                             ^
//                                  readers see this                the writer sees this
//
// This file knows where each version of each page is, and which checksum it must have.

import type { PageHash } from "../pages/page-hash.ts";
import type { DatabaseFiles, PagePlace } from "../wal/database-files.ts";
import type { WalHeader } from "../wal/wal-index.ts";
import type { Catalog, Summary } from "./summary.ts";

export type PageVersion = PagePlace & { readonly checksum: number };
export type FrameVersion = PageVersion & { readonly frame: number };

/** The database after a batch. */
export type Version = {
  readonly header: WalHeader;
  readonly summary: Summary;
  /** The pages that differ from the previous version, or from the file for the committed one. */
  readonly pages: Map<number, FrameVersion>;
};

/** The database after the leader's latest transaction. Its checksums are not computed yet. */
export type Pending = { readonly header: WalHeader; readonly catalog: Catalog };

export class Versions {
  readonly files: DatabaseFiles;
  committed: Version;
  pending: Pending;
  /** Called after each commit, with the pages that it has changed. */
  onCommit: ((pages: Version["pages"]) => void) | undefined;
  /** How often `dropFrames` has renumbered the frames. */
  dropCount = 0;
  /** Oldest first. */
  #sealed: readonly Version[] = [];

  constructor(files: DatabaseFiles, summary: Summary) {
    const header = files.index.newHeader({ frameCount: 0, pageCount: summary.pageCount });
    this.files = files;
    this.committed = { header, summary, pages: new Map() };
    this.pending = { header, catalog: summary.catalog };
  }

  /** The version of the newest sealed batch, or else the committed version. */
  get latest(): Version {
    return this.#sealed.at(-1) ?? this.committed;
  }

  /** Returns a page of the committed version, or undefined if the database ends before it. */
  findCommitted(pageNumber: number): PageVersion | undefined {
    if (pageNumber > this.committed.summary.pageCount) return undefined;
    const inWal = this.committed.pages.get(pageNumber);
    if (inWal !== undefined) return inWal;
    return { pageNumber, frame: undefined, checksum: this.files.storedChecksum(pageNumber) };
  }

  /** Like `findCommitted`, for the version `latest`. */
  findLatest(pageNumber: number): PageVersion | undefined {
    for (const { summary, pages } of this.#sealed.toReversed()) {
      if (pageNumber > summary.pageCount) return undefined;
      const changed = pages.get(pageNumber);
      if (changed !== undefined) return changed;
    }
    return this.findCommitted(pageNumber);
  }

  /** Removes the pages of `latest` that are beyond `pageCount` from a hash. */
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
    if (oldest === undefined) throw new Error("confirm was called without a sealed version");
    this.#sealed = later;
    const { pages, summary } = this.committed;
    for (const [pageNumber, page] of oldest.pages) pages.set(pageNumber, page);
    if (oldest.summary.pageCount < summary.pageCount) removeBeyond(pages, oldest.summary.pageCount);
    this.committed = { ...oldest, pages };
    this.onCommit?.(oldest.pages);
  }

  /** Discards all versions after the committed one. New frames overwrite their frames. */
  undo(): void {
    const { header, summary } = this.committed;
    this.#sealed = [];
    this.rewindTo({ header, catalog: summary.catalog });
  }

  /** Discards the transactions after an earlier value of `pending`, which must not be sealed. */
  rewindTo({ header, catalog }: Pending): void {
    this.pending = { header: this.files.index.newHeader(header), catalog };
  }

  /** Removes the first frames of the WAL, whose pages a checkpoint has copied to the file. */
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
