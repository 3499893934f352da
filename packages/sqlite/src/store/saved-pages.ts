// Keeps the pages of one open reader as they were when it was opened.
//
// A transfer can take hours, and checkpoints must not wait for it. So a checkpoint first saves each
// page that it overwrites or cuts off. The saved records are in a temporary file, which is never
// synced, because no reader survives a crash.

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
  /** The temporary file. */
  readonly path: string;
  readonly files: PageFiles;
  /** The size of the reader's database. */
  readonly pageCount: number;
};

export class SavedPages {
  readonly #parts: Parts;
  readonly #inTurn = serialQueue();
  #file: OpenFile | undefined;
  /** By page number: the place of the saved record in the file, counted from 1, or else 0. */
  #slots: Uint32Array | undefined;
  #savedCount = 0;
  /** Set when a page could not be saved. */
  #loss: QuorateError | undefined;
  #isClosed = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Returns the records as of the opening. Rejects with `QUORATE_SNAPSHOT_STALE` after a loss. */
  async read(range: PageRange): Promise<Uint8Array> {
    // The order matters. A page that is not saved after this read was not overwritten during it.
    const records = await this.#parts.files.read(range);
    try {
      for (let at = 0; at < range.pageCount; at += 1) {
        const slot = this.#slots?.[range.firstPage + at] ?? 0;
        if (slot === 0) continue;
        const record = records.subarray(at * RECORD_BYTES, (at + 1) * RECORD_BYTES);
        await this.#file?.read(record, (slot - 1) * RECORD_BYTES);
      }
    } catch (error) {
      // A loss closes the file.
      throw this.#loss ?? error;
    }
    if (this.#loss !== undefined) throw this.#loss;
    return records;
  }

  /**
   * Saves the pages that are not saved yet. Together, the ranges must fit into a batch. Never
   * rejects: a failure ends only this reader.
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

  /** Call it when no read is in flight. */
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

  /** `slots` ends with the reader's database, so later pages are left out. */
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
      "A checkpoint has overwritten the snapshot that was being read, " +
      `because its pages could not be saved in ${file}: ${messageOf(cause)}.`,
    hint: "Free space on that disk, and read the latest snapshot again.",
    details: { file },
    cause,
  });
}
