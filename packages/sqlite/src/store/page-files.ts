// The two open files of one generation: the pages, and their checksums.
//
// The engine reads and repairs the same files in another thread. So they are changed in place, only
// the bytes of the given pages are written, and nothing is cached.

import type { FileSystem, OpenFile, OpenMode } from "@quorate/storage-file/internal";
import { CHECKSUM_BYTES, PAGE_BYTES } from "../pages/page.ts";
import { RECORD_BYTES } from "../pages/page-stream.ts";
import { type Paths, unusableFile } from "./directory.ts";
import { type PageRange, recordsIn, type Run } from "./records.ts";
import { together } from "./together.ts";

/** A sync of gigabytes would delay the syncs of the log on the same disk by many seconds. */
export const MAX_UNSYNCED_BYTES: number = 32 * 2 ** 20;

/** The files stay open until each of their users has called `release`. */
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

  /** Cuts files that are longer. Rejects with `QUORATE_SNAPSHOT_CORRUPT` if a file is shorter. */
  async restoreSize(pageCount: number): Promise<void> {
    const counts = {
      pages: (await this.#pages.sizeBytes()) / PAGE_BYTES,
      checksums: (await this.#checksums.sizeBytes()) / CHECKSUM_BYTES,
    };
    for (const part of ["pages", "checksums"] as const) {
      if (counts[part] >= pageCount) continue;
      const problem = `it ends after ${Math.floor(counts[part])} of ${pageCount} ${part}`;
      throw unusableFile({ file: this.paths[part], problem });
    }
    if (counts.pages === pageCount && counts.checksums === pageCount) return;
    // Another program has added pages. Without them, no tool could export its tables any more.
    if (counts.checksums === pageCount && counts.pages === (await this.#countInHeader())) return;
    await this.resize(pageCount);
  }

  /** "Database File Format", section 1.3.7. */
  async #countInHeader(): Promise<number> {
    const field = Buffer.alloc(4);
    await this.#pages.read(field, 28);
    return field.readUInt32BE();
  }

  /** Returns the records of the pages, unverified. */
  async read({ firstPage, pageCount }: PageRange): Promise<Uint8Array> {
    const pages = Buffer.alloc(pageCount * PAGE_BYTES);
    // If both files have lost their end, zeros in both would pass for valid pages of zeros.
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

  /** Cuts both files, or extends them with pages of zeros, whose checksum is 0. */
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

  /** Adds a user. */
  retain(): PageFiles {
    this.#users += 1;
    return this;
  }

  /** Never rejects: all data that matters was synced before. */
  async release(): Promise<void> {
    this.#users -= 1;
    if (this.#users === 0) await Promise.allSettled([this.#pages.close(), this.#checksums.close()]);
  }
}
