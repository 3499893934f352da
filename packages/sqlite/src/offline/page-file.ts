// Builds a regular SQLite file from snapshot pages and the changes that follow them. Every page is
// verified against the checksum computed by the leader.

import { closeSync, fsyncSync, ftruncateSync, openSync, readSync, writeSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import { checksumOf, emptyDatabase, PAGE_BYTES, setJournalMode } from "../pages/page.ts";
import { applyDifference } from "../pages/page-diff.ts";
import type { PageRecord } from "../pages/page-stream.ts";
import { decodePart, type Part } from "../replication/effects.ts";

export class PageFile implements Disposable {
  /**
   * We use a raw file descriptor because file handles don't support fsync under Yarn Plug'n'Play.
   */
  readonly #file: number;
  readonly #path: string;
  readonly #signal: AbortSignal | undefined;
  readonly #page = new Uint8Array(PAGE_BYTES);
  #pageCount = 1;

  /**
   * Creates an empty database at `path`, which must be in a scratch directory because temporary
   * files are written next to it.
   */
  static async create(path: string, signal: AbortSignal | undefined): Promise<PageFile> {
    await writeFile(path, emptyDatabase(), { mode: 0o600 });
    return new PageFile(openSync(path, "r+"), path, signal);
  }

  constructor(file: number, path: string, signal: AbortSignal | undefined) {
    this.#file = file;
    this.#path = path;
    this.#signal = signal;
  }

  /** Appends the next page from a snapshot. */
  addRecord(record: PageRecord): void {
    this.#write(record);
    this.#pageCount = record.pageNumber;
  }

  /**
   * Saves part of a transaction until its final part arrives. Parts are kept on disk because the
   * whole transaction may not fit in memory.
   */
  keepPart({ position }: Part, encoded: Uint8Array): Promise<void> {
    return writeFile(`${this.#path}.part-${position}`, encoded);
  }

  /**
   * Applies a transaction, given its final part. Transactions whose final part never arrives are
   * never applied.
   */
  async commit(part: Part, pageCount: number): Promise<void> {
    for (let position = 0; position < part.position; position += 1) {
      this.#signal?.throwIfAborted();
      this.#patch(decodePart(await readFile(`${this.#path}.part-${position}`)));
    }
    this.#patch(part);
    if (pageCount !== this.#pageCount) ftruncateSync(this.#file, pageCount * PAGE_BYTES);
    this.#pageCount = pageCount;
  }

  /** Flushes the file to disk and returns its size in bytes. */
  finish(): number {
    const page = this.#page;
    readSync(this.#file, page, 0, PAGE_BYTES, 0);
    // Switch to a rollback journal, because a database in WAL mode can't be opened from a read-only
    // directory.
    setJournalMode(page, "rollback");
    writeSync(this.#file, page, 0, PAGE_BYTES, 0);
    fsyncSync(this.#file);
    return this.#pageCount * PAGE_BYTES;
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  #patch({ pages }: Part): void {
    for (const { pageNumber, checksum, difference } of pages) {
      // Clear the buffer first, because pages past the end of the file are diffed against zeros.
      const page = this.#page.fill(0);
      readSync(this.#file, page, 0, PAGE_BYTES, (pageNumber - 1) * PAGE_BYTES);
      applyDifference(page, difference);
      this.#write({ pageNumber, checksum, page });
    }
  }

  #write({ pageNumber, checksum, page }: PageRecord): void {
    if (checksumOf(page) !== checksum) {
      const expected = `page ${pageNumber} to match the leader's checksum`;
      throw snapshotCorrupt({ file: "The restored database", expected, found: "different data" });
    }
    const position = (pageNumber - 1) * PAGE_BYTES;
    // Loop to handle short writes, which can happen when the disk is nearly full.
    for (let done = 0; done < PAGE_BYTES;) {
      done += writeSync(this.#file, page, done, PAGE_BYTES - done, position + done);
    }
  }
}
