// Gives an open snapshot reader a stable view of the pages as they were when it was opened.
//
// A snapshot transfer can take hours, and checkpoints can't wait that long. Instead, a checkpoint
// copies each page to a temporary file before overwriting or truncating it. That file is never
// fsynced, because readers don't survive a crash anyway.

import { messageOf, QuorateError } from "@quorate/contracts";
import { serialQueue } from "@quorate/contracts/internal";
import type { OpenFile } from "@quorate/storage-file/internal";
import { decodeRecord, RECORD_BYTES } from "../pages/page-stream.ts";
import { remove, type StoreDirectory } from "./directory.ts";
import type { PageFiles } from "./page-files.ts";
import type { PageRange } from "./records.ts";
import { together } from "./together.ts";

type Parts = {
  readonly place: StoreDirectory;
  /** The path of the temporary file that holds the saved pages. */
  readonly path: string;
  readonly files: PageFiles;
  /** The number of pages in the database when the reader was opened. */
  readonly pageCount: number;
};

export class SavedPages {
  readonly #parts: Parts;
  readonly #inTurn = serialQueue();
  #file: OpenFile | undefined;
  /**
   * Maps each page number to the 1-based position of its saved record in the file, or to 0 if the
   * page hasn't been saved.
   */
  #slots: Uint32Array | undefined;
  #savedCount = 0;
  /** Set if a page couldn't be saved, after which every read fails with this error. */
  #loss: QuorateError | undefined;
  #isClosed = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Returns the records as they were when the reader was opened. Rejects with
   * `QUORATE_SNAPSHOT_STALE` if any page couldn't be saved.
   */
  async read(range: PageRange): Promise<Uint8Array> {
    // Read the live files before looking for saved copies. Pages are saved before they're
    // overwritten, so any page that still has no saved copy afterwards can't have changed during
    // the read.
    const records = await this.#parts.files.read(range);
    try {
      for (let at = 0; at < range.pageCount; at += 1) {
        const slot = this.#slots?.[range.firstPage + at] ?? 0;
        if (slot === 0) continue;
        const record = records.subarray(at * RECORD_BYTES, (at + 1) * RECORD_BYTES);
        await this.#file?.read(record, (slot - 1) * RECORD_BYTES);
      }
    } catch (error) {
      // A failed save closes the file, so report that failure rather than the read error it causes.
      throw this.#loss ?? error;
    }
    if (this.#loss !== undefined) throw this.#loss;
    return records;
  }

  /**
   * Saves any of the given pages that haven't been saved already. The combined ranges must fit in
   * one batch. Never rejects, because a failure should only affect this reader and not the
   * checkpoint.
   */
  save(ranges: readonly PageRange[]): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#isClosed || this.#loss !== undefined) return;
      try {
        await this.#append(ranges);
      } catch (cause) {
        this.#loss = pagesLost(this.#parts.path, cause);
        await this.#removeFile();
      }
    });
  }

  /** Removes the temporary file. Must not be called while a read is in flight. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.#inTurn(() => this.#removeFile());
  }

  async #append(ranges: readonly PageRange[]): Promise<void> {
    const { place, path, pageCount } = this.#parts;
    const slots = (this.#slots ??= new Uint32Array(pageCount + 1));
    const reads = ranges.map((range) => this.#readUnsaved(range, slots));
    await together(reads);
    const records = (await Promise.all(reads)).flat();
    if (records.length === 0) return;
    this.#file ??= await place.fileSystem.open(path, "create");
    await this.#file.write(Buffer.concat(records), this.#savedCount * RECORD_BYTES);
    for (const record of records) {
      this.#savedCount += 1;
      slots[decodeRecord(record).pageNumber] = this.#savedCount;
    }
  }

  /**
   * Pages added since the reader was opened are skipped, because they're past the end of `slots`.
   */
  async #readUnsaved({ firstPage, pageCount }: PageRange, slots: Uint32Array) {
    const ownSlots = slots.subarray(firstPage, firstPage + pageCount);
    const unsaved = [...ownSlots.keys()].filter((at) => ownSlots[at] === 0);
    if (unsaved.length === 0) return [];
    const records = await this.#parts.files.read({ firstPage, pageCount: ownSlots.length });
    return unsaved.map((at) => records.subarray(at * RECORD_BYTES, (at + 1) * RECORD_BYTES));
  }

  async #removeFile(): Promise<void> {
    const file = this.#file;
    if (file === undefined) return;
    this.#file = undefined;
    await file.close().catch(() => undefined);
    await remove(this.#parts.place, [this.#parts.path]);
  }
}

function pagesLost(file: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_SNAPSHOT_STALE",
    message:
      "The snapshot being read was overwritten by a checkpoint because its pages couldn't be " +
      `saved to "${file}": ${messageOf(cause)}.`,
    hint: "Free up space on that disk, then read the latest snapshot again.",
    details: { file },
    cause,
  });
}
