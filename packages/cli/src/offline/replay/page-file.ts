// An ordinary SQLite file that receives pages and their changes. Every page must match the checksum
// that the leader has computed.

import { closeSync, fsyncSync, ftruncateSync, openSync, readSync, writeSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import {
  applyDifference,
  checksumOf,
  decodePart,
  emptyDatabase,
  PAGE_BYTES,
  type Part,
} from "./format.ts";

/** "Database File Format", section 1.3.3. */
const JOURNAL_MODE_OFFSET = 18;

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
  addRecord(record: Buffer): void {
    const pageNumber = record.readUInt32LE(0);
    this.#write(record.subarray(8), { pageNumber, checksum: record.readInt32LE(4) });
    this.#pageCount = pageNumber;
  }

  /**
   * Applies a transaction when its last part arrives, which may never happen. The earlier parts
   * wait in files, because a transaction may be larger than the memory.
   */
  async addPart(part: Part, encoded: Uint8Array): Promise<void> {
    const pathOf = (position: number): string => `${this.#path}.part-${position}`;
    if (part.summary === undefined) {
      await writeFile(pathOf(part.position), encoded);
      return;
    }
    for (let position = 0; position < part.position; position += 1) {
      this.#signal?.throwIfAborted();
      this.#patch(decodePart(await readFile(pathOf(position))));
    }
    this.#patch(part);
    const { pageCount } = part.summary;
    if (pageCount !== this.#pageCount) ftruncateSync(this.#file, pageCount * PAGE_BYTES);
    this.#pageCount = pageCount;
  }

  /** Makes the file durable, and returns its size in bytes. */
  finish(): number {
    // A database in WAL mode cannot be opened in a read-only directory.
    writeSync(this.#file, Uint8Array.of(1, 1), 0, 2, JOURNAL_MODE_OFFSET);
    fsyncSync(this.#file);
    return this.#pageCount * PAGE_BYTES;
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
  }

  #patch({ pages }: Part): void {
    for (const changed of pages) {
      // The previous version of a page beyond the end of the file consists of zeros.
      const page = this.#page.fill(0);
      readSync(this.#file, page, 0, PAGE_BYTES, (changed.pageNumber - 1) * PAGE_BYTES);
      applyDifference(page, changed);
      this.#write(page, changed);
    }
  }

  #write(page: Uint8Array, { pageNumber, checksum }: { pageNumber: number; checksum: number }) {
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
