// The redo journal of a checkpoint: the records of the pages that it overwrites. The manifest has
// their number and their checksum.
//
// A crash while pages are overwritten leaves a mix of two states. The journal is durable before the
// first page is overwritten, so the next start can finish the work.

import { crc32 } from "node:zlib";
import { type OpenFile, readBytes } from "@quorate/storage-file/internal";
import { RECORD_BYTES } from "../pages/page-stream.ts";
import { type StoreDirectory, unusableFile } from "./directory.ts";
import { type JournalSummary, NO_JOURNAL } from "./manifest.ts";
import { MAX_UNSYNCED_BYTES, type PageFiles } from "./page-files.ts";
import { BATCH_RECORDS, type PageRange, runsIn } from "./records.ts";
import { inGroups, together } from "./together.ts";

/** Writes a journal. The file is created with the first record. */
export class JournalWriter {
  readonly path: string;
  summary: JournalSummary = NO_JOURNAL;
  readonly #place: StoreDirectory;
  #file: OpenFile | undefined;
  #syncedBytes = 0;

  constructor(place: StoreDirectory, path: string) {
    this.#place = place;
    this.path = path;
  }

  async append(records: Uint8Array): Promise<void> {
    if (records.length === 0) return;
    this.#file ??= await this.#place.fileSystem.open(this.path, "create");
    const { recordCount, checksum } = this.summary;
    const sizeBytes = recordCount * RECORD_BYTES;
    if (sizeBytes - this.#syncedBytes >= MAX_UNSYNCED_BYTES) {
      await this.#file.datasync();
      this.#syncedBytes = sizeBytes;
    }
    await this.#file.write(records, sizeBytes);
    this.summary = {
      recordCount: recordCount + records.length / RECORD_BYTES,
      checksum: crc32(records, checksum),
    };
  }

  /** Makes the records and the name of the file durable. */
  async sync(): Promise<void> {
    if (this.#file === undefined) return;
    const { fileSystem, directory } = this.#place;
    await together([this.#file.datasync(), fileSystem.syncDirectory(directory)]);
  }

  /** Never rejects: a journal that matters was synced before. */
  async close(): Promise<void> {
    await this.#file?.close().catch(() => undefined);
  }
}

type Redo = {
  readonly path: string;
  readonly summary: JournalSummary;
  readonly files: PageFiles;
  readonly beforeOverwrite?: (ranges: readonly PageRange[]) => Promise<void>;
};

/**
 * Copies the pages of a journal into the files, and syncs them. Idempotent. Rejects with
 * `QUORATE_SNAPSHOT_CORRUPT`, before any write, if the journal is corrupted.
 */
export async function redoJournal({ fileSystem }: StoreDirectory, redo: Redo): Promise<void> {
  const { path, summary, files, beforeOverwrite } = redo;
  const file = await fileSystem.open(path, "read");
  try {
    let checksum = 0;
    for await (const batch of batchesIn(file, summary)) checksum = crc32(batch, checksum);
    if (checksum !== summary.checksum) {
      throw unusableFile({ file: path, problem: "it fails its checksum" });
    }
    for await (const batch of batchesIn(file, summary)) {
      for (const runs of inGroups(runsIn(batch))) {
        await beforeOverwrite?.(runs);
        await together(runs.map((run) => files.write(run)));
      }
    }
    await files.sync();
  } finally {
    await file.close();
  }
}

async function* batchesIn(file: OpenFile, { recordCount }: JournalSummary) {
  for (let done = 0; done < recordCount; done += BATCH_RECORDS) {
    const length = Math.min(BATCH_RECORDS, recordCount - done) * RECORD_BYTES;
    yield await readBytes(file, { position: done * RECORD_BYTES, length });
  }
}
