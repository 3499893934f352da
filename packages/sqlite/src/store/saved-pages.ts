// Keeps the pages of one open reader as they were when it was opened.
//
// A transfer can take hours, and checkpoints must not wait for it. So a checkpoint first saves each
// page that it overwrites or cuts off. The saved records are in a temporary file, which is never
// synced, because no reader survives a crash.

import { messageOf, QuorateError } from "@quorate/contracts";
import { serialQueue } from "@quorate/contracts/internal";
import type { OpenFile, Place } from "@quorate/storage-file/internal";
import { RECORD_BYTES } from "../pages/page-stream.ts";
import { remove } from "./directory.ts";
import type { PageFiles } from "./page-files.ts";
import { batchesOf, type PageRange } from "./records.ts";

type Parts = {
  readonly place: Place;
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

  /** Saves the pages that are not saved yet. Never rejects: a failure ends only this reader. */
  save({ firstPage, pageCount }: PageRange): Promise<void> {
    const ownCount = Math.min(pageCount, this.#parts.pageCount - firstPage + 1);
    return this.#inTurn(async () => {
      if (this.#isClosed || this.#loss !== undefined) return;
      try {
        for (const range of batchesOf({ firstPage, pageCount: ownCount })) {
          await this.#append(range);
        }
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

  async #append(range: PageRange): Promise<void> {
    const { place, path, files, pageCount } = this.#parts;
    this.#slots ??= new Uint32Array(pageCount + 1);
    const slots = this.#slots.subarray(range.firstPage, range.firstPage + range.pageCount);
    const unsaved = [...slots.keys()].filter((at) => slots[at] === 0);
    if (unsaved.length === 0) return;
    const records = await files.read(range);
    const parts = unsaved.map((at) => records.subarray(at * RECORD_BYTES, (at + 1) * RECORD_BYTES));
    this.#file ??= await place.fileSystem.open(path, "create");
    await this.#file.write(Buffer.concat(parts), this.#savedCount * RECORD_BYTES);
    for (const at of unsaved) {
      this.#savedCount += 1;
      slots[at] = this.#savedCount;
    }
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
