// A checkpoint's redo journal, which holds the new contents of every page that the checkpoint will
// overwrite. The record count and checksum are stored in the manifest.
//
// A crash in the middle of overwriting would leave a mix of old and new pages. The journal is
// flushed to disk before the first page is overwritten, so recovery can always finish the job.

import { crc32 } from "node:zlib";
import { type OpenFile, readBytes } from "@quorate/storage-file/internal";
import { RECORD_BYTES } from "../pages/page-stream.ts";
import { type StoreDirectory, unusableFile } from "./directory.ts";
import { type JournalSummary, NO_JOURNAL } from "./manifest.ts";
import { MAX_UNSYNCED_BYTES, type PageFiles } from "./page-files.ts";
import { BATCH_RECORDS, type PageRange, runsIn } from "./records.ts";
import { inGroups, together } from "./together.ts";

/** Writes a redo journal. The file isn't created until the first record is appended. */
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

  /** Flushes the records and the file's directory entry to disk. */
  async sync(): Promise<void> {
    if (this.#file === undefined) return;
    const { fileSystem, directory } = this.#place;
    await together([this.#file.datasync(), fileSystem.syncDirectory(directory)]);
  }

  /** Ignores errors, because any journal that's still needed has already been fsynced. */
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
 * Copies a journal's pages into the database files and fsyncs them. This is idempotent. If the
 * journal is corrupted, rejects with `QUORATE_SNAPSHOT_CORRUPT` without writing anything.
 */
export async function redoJournal({ fileSystem }: StoreDirectory, redo: Redo): Promise<void> {
  const { path, summary, files, beforeOverwrite } = redo;
  const file = await fileSystem.open(path, "read");
  try {
    let checksum = 0;
    for await (const batch of batchesIn(file, summary)) checksum = crc32(batch, checksum);
    if (checksum !== summary.checksum) {
      throw unusableFile({ file: path, problem: "its checksum doesn't match" });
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
