// An ordinary SQLite file that receives pages and their changes. Every page must match the checksum
// that the leader has computed.

import { closeSync, fsyncSync, ftruncateSync, openSync, readSync, writeSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import { checksumOf, emptyDatabase, PAGE_BYTES, setJournalMode } from "../pages/page.ts";
import { applyDifference } from "../pages/page-diff.ts";
import type { PageRecord } from "../pages/page-stream.ts";
import { decodePart, type Part } from "../replication/effects.ts";

export class PageFile implements Disposable {
  /** A descriptor, because the file handles of Yarn's Plug'n'Play cannot sync. */
  readonly #file: number;
  readonly #path: string;
  readonly #signal: AbortSignal | undefined;
  readonly #page = new Uint8Array(PAGE_BYTES);
  #pageCount = 1;

  /** `path` must be in a scratch directory, because further files appear beside it. */
  static async create(path: string, signal: AbortSignal | undefined): Promise<PageFile> {
    await writeFile(path, emptyDatabase(), { mode: 0o600 });
    return new PageFile(openSync(path, "r+"), path, signal);
  }

  constructor(file: number, path: string, signal: AbortSignal | undefined) {
    this.#file = file;
    this.#path = path;
    this.#signal = signal;
  }

  /** Adds the next page of a snapshot. */
  addRecord(record: PageRecord): void {
    this.#write(record);
    this.#pageCount = record.pageNumber;
  }

  /** The parts before the last wait in files, because a transaction may exceed the memory. */
  keepPart({ position }: Part, encoded: Uint8Array): Promise<void> {
    return writeFile(`${this.#path}.part-${position}`, encoded);
  }

  /** Applies a transaction when its last part arrives, which may never happen. */
  async commit(part: Part, pageCount: number): Promise<void> {
    for (let position = 0; position < part.position; position += 1) {
      this.#signal?.throwIfAborted();
      this.#patch(decodePart(await readFile(`${this.#path}.part-${position}`)));
    }
    this.#patch(part);
    if (pageCount !== this.#pageCount) ftruncateSync(this.#file, pageCount * PAGE_BYTES);
    this.#pageCount = pageCount;
  }

  /** Makes the file durable, and returns its size in bytes. */
  finish(): number {
    const page = this.#page;
    readSync(this.#file, page, 0, PAGE_BYTES, 0);
    // A database in WAL mode cannot be opened in a read-only directory.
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
      // The previous version of a page beyond the end of the file consists of zeros.
      const page = this.#page.fill(0);
      readSync(this.#file, page, 0, PAGE_BYTES, (pageNumber - 1) * PAGE_BYTES);
      applyDifference(page, difference);
      this.#write({ pageNumber, checksum, page });
    }
  }

  #write({ pageNumber, checksum, page }: PageRecord): void {
    if (checksumOf(page) !== checksum) {
      const expected = `page ${pageNumber} with the leader's checksum`;
      throw snapshotCorrupt({ file: "The restored database", expected, found: "other bytes" });
    }
    const position = (pageNumber - 1) * PAGE_BYTES;
    // A disk that is nearly full accepts only a part of a write.
    for (let done = 0; done < PAGE_BYTES; ) {
      done += writeSync(this.#file, page, done, PAGE_BYTES - done, position + done);
    }
  }
}
