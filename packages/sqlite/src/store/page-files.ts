// Provides access to a generation's two files, one holding the pages and the other their checksums.
//
// The engine reads and repairs the same files from another thread. To stay consistent with it, this
// class updates the files in place, only writes the pages it's given, and doesn't cache anything.

import type { FileSystem, OpenFile, OpenMode } from "@quorate/storage-file/internal";
import { CHECKSUM_BYTES, PAGE_BYTES } from "../pages/page.ts";
import { RECORD_BYTES } from "../pages/page-stream.ts";
import { type Paths, unusableFile } from "./directory.ts";
import { type PageRange, recordsIn, type Run } from "./records.ts";
import { together } from "./together.ts";

/**
 * Flush after this many bytes, because a multi-gigabyte fsync would stall the Raft log's own fsyncs
 * on the same disk for many seconds.
 */
export const MAX_UNSYNCED_BYTES: number = 32 * 2 ** 20;

/** The files are reference-counted, and stay open until every user has called `release`. */
export class PageFiles {
  readonly paths: Paths;
  readonly #pages: OpenFile;
  readonly #checksums: OpenFile;
  #users = 1;
  #unsyncedBytes = 0;

  static async open(fileSystem: FileSystem, paths: Paths, mode: OpenMode): Promise<PageFiles> {
    const pages = await fileSystem.open(paths.pages, mode);
    try {
      const checksums = await fileSystem.open(paths.checksums, mode);
      return new PageFiles(paths, { pages, checksums });
    } catch (error) {
      await pages.close();
      throw error;
    }
  }

  constructor(paths: Paths, files: { readonly pages: OpenFile; readonly checksums: OpenFile }) {
    this.paths = paths;
    this.#pages = files.pages;
    this.#checksums = files.checksums;
  }

  /**
   * Truncates the files to `pageCount` pages. Rejects with `QUORATE_SNAPSHOT_CORRUPT` if either
   * file is shorter than that.
   */
  async restoreSize(pageCount: number): Promise<void> {
    const counts = {
      pages: (await this.#pages.sizeBytes()) / PAGE_BYTES,
      checksums: (await this.#checksums.sizeBytes()) / CHECKSUM_BYTES,
    };
    for (const part of ["pages", "checksums"] as const) {
      if (counts[part] >= pageCount) continue;
      const problem = `it is truncated after ${Math.floor(counts[part])} of ${pageCount} ${part}`;
      throw unusableFile({ file: this.paths[part], problem });
    }
    if (counts.pages === pageCount && counts.checksums === pageCount) return;
    // If the header accounts for the extra pages, another process must have added them. Keep them,
    // because truncating the file would leave its tables impossible to export with any tool.
    if (counts.checksums === pageCount && counts.pages === (await this.#countInHeader())) return;
    await this.resize(pageCount);
  }

  /** Reads the page count from the database header (see "Database File Format", section 1.3.7). */
  async #countInHeader(): Promise<number> {
    const field = Buffer.alloc(4);
    await this.#pages.read(field, 28);
    return field.readUInt32BE();
  }

  /** Reads a range of pages as records, without verifying their checksums. */
  async read({ firstPage, pageCount }: PageRange): Promise<Uint8Array> {
    const pages = Buffer.alloc(pageCount * PAGE_BYTES);
    // Prefill with 0xff rather than zeros. If both files were truncated, the missing pages would
    // otherwise look like valid all-zero pages.
    const checksums = Buffer.alloc(pageCount * CHECKSUM_BYTES, 0xff);
    await together([
      this.#pages.read(pages, (firstPage - 1) * PAGE_BYTES),
      this.#checksums.read(checksums, (firstPage - 1) * CHECKSUM_BYTES),
    ]);
    const records = Buffer.alloc(pageCount * RECORD_BYTES);
    for (let at = 0; at < pageCount; at += 1) {
      const start = at * RECORD_BYTES;
      records.writeUInt32LE(firstPage + at, start);
      records.writeUInt32LE(checksums.readUInt32LE(at * CHECKSUM_BYTES), start + 4);
      pages.copy(records, start + 8, at * PAGE_BYTES, (at + 1) * PAGE_BYTES);
    }
    return records;
  }

  async write({ firstPage, pageCount, records }: Run): Promise<void> {
    if (this.#unsyncedBytes >= MAX_UNSYNCED_BYTES) await this.sync();
    const pages = Buffer.allocUnsafe(pageCount * PAGE_BYTES);
    const checksums = Buffer.allocUnsafe(pageCount * CHECKSUM_BYTES);
    for (const [at, { page, checksum }] of recordsIn(records).entries()) {
      pages.set(page, at * PAGE_BYTES);
      checksums.writeUInt32LE(checksum, at * CHECKSUM_BYTES);
    }
    this.#unsyncedBytes += pages.length;
    await together([
      this.#pages.write(pages, (firstPage - 1) * PAGE_BYTES),
      this.#checksums.write(checksums, (firstPage - 1) * CHECKSUM_BYTES),
    ]);
  }

  /**
   * Truncates or extends both files. New pages are all zeros, and the checksum of such a page is 0.
   */
  resize(pageCount: number): Promise<void> {
    return together([
      this.#pages.truncate(pageCount * PAGE_BYTES),
      this.#checksums.truncate(pageCount * CHECKSUM_BYTES),
    ]);
  }

  sync(): Promise<void> {
    this.#unsyncedBytes = 0;
    return together([this.#pages.datasync(), this.#checksums.datasync()]);
  }

  /** Increments the reference count. Each call must be matched by a call to `release`. */
  retain(): PageFiles {
    this.#users += 1;
    return this;
  }

  /**
   * Ignores errors from closing the files, because any data that matters has already been fsynced.
   */
  async release(): Promise<void> {
    this.#users -= 1;
    if (this.#users === 0) await Promise.allSettled([this.#pages.close(), this.#checksums.close()]);
  }
}
