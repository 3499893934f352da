// Writes a `changes` stream into the existing files for its generation.
//
// Pages that belong to the previous snapshot are written to the journal first, and only overwritten
// after the commit. Pages past the end of that snapshot go straight into the files, since nothing
// depends on those bytes yet. This means that a bulk load is only written once, and that a full
// disk is detected before the commit, while the checkpoint can still be abandoned.

import { RECORD_BYTES, type StreamHeader } from "../pages/page-stream.ts";
import { journalName, journalPath, remove, removeMatching } from "./directory.ts";
import type { Draft, DraftContext } from "./draft.ts";
import { JournalWriter, redoJournal } from "./journal.ts";
import type { Manifest } from "./manifest.ts";
import type { PageFiles } from "./page-files.ts";
import { batchesOf, type PageRange, recordsIn, runsIn } from "./records.ts";
import { together } from "./together.ts";

/** The database files and their size before the checkpoint. */
type Base = { readonly files: PageFiles; readonly pageCount: number };

/**
 * Starts a checkpoint. Only one may be in progress at a time, because two would append to the files
 * at the same offset.
 */
export async function beginCheckpoint(context: DraftContext, header: StreamHeader): Promise<Draft> {
  const { generations } = context;
  const pageCount = generations.pageCountOf(header.generation);
  const files = await generations.open(header.generation);
  try {
    // Check the size first. If a file has been truncated, growing it would fill the gap with zeros
    // and hide the corruption.
    await files.restoreSize(pageCount);
    return new Checkpoint(context, header, { files, pageCount });
  } catch (error) {
    await files.release();
    throw error;
  }
}

class Checkpoint implements Draft {
  readonly #context: DraftContext;
  readonly #header: StreamHeader;
  readonly #base: Base;
  readonly #journal: JournalWriter;

  constructor(context: DraftContext, header: StreamHeader, base: Base) {
    this.#context = context;
    this.#header = header;
    this.#base = base;
    this.#journal = new JournalWriter(context.place, journalPath(context.place, context.index));
  }

  get manifest(): Manifest {
    const { generation, pageCount } = this.#header;
    return { generation, pageCount, journal: this.#journal.summary };
  }

  async add(batch: Uint8Array): Promise<void> {
    const { files, pageCount } = this.#base;
    const existing = recordsIn(batch).filter(({ pageNumber }) => pageNumber <= pageCount);
    const existingBytes = existing.length * RECORD_BYTES;
    await this.#journal.append(batch.subarray(0, existingBytes));
    for (const run of runsIn(batch.subarray(existingBytes))) await files.write(run);
  }

  async sync(): Promise<void> {
    const { files } = this.#base;
    // Set the size explicitly, because the last pages may be a hole that no record wrote to.
    if (this.#grows) await files.resize(this.#header.pageCount);
    await together([this.#journal.sync(), this.#grows ? files.sync() : undefined]);
  }

  publish(): Promise<void> {
    return this.#context.generations.checkExists(this.#header.generation);
  }

  async complete(): Promise<void> {
    const { place, generations } = this.#context;
    const { generation, pageCount } = this.#header;
    const { files } = this.#base;
    const { path, summary } = this.#journal;
    const save = (ranges: readonly PageRange[]) => this.#context.saveForReaders(generation, ranges);
    if (summary.recordCount > 0) {
      await redoJournal(place, { path, summary, files, beforeOverwrite: save });
    }
    if (pageCount < this.#base.pageCount) {
      const cutOff = { firstPage: pageCount + 1, pageCount: this.#base.pageCount - pageCount };
      for (const range of batchesOf(cutOff)) await save([range]);
      // The truncation doesn't need an fsync. If it's lost in a crash, recovery truncates the files
      // again, and they're fsynced the next time they grow.
      await files.resize(pageCount);
    }
    await removeMatching(place, journalName);
    await generations.onCheckpoint(this.#header);
  }

  async discard(): Promise<void> {
    await remove(this.#context.place, [this.#journal.path]);
    if (this.#grows) await this.#base.files.resize(this.#base.pageCount);
  }

  async close(): Promise<void> {
    await this.#journal.close();
    await this.#base.files.release();
  }

  get #grows(): boolean {
    return this.#header.pageCount > this.#base.pageCount;
  }
}
