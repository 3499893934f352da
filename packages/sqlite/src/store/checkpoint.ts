// Writes a stream of the kind `changes` into the files of its generation.
//
// Pages of the previous snapshot go to the journal, and are overwritten only after the commit.
// Pages beyond its end go straight into the files: no snapshot needs those bytes. So a bulk load is
// written once, and a full disk shows before the commit, when the checkpoint can still be given up.

import { RECORD_BYTES, type StreamHeader } from "../pages/page-stream.ts";
import { journalName, journalPath, remove, removeMatching } from "./directory.ts";
import type { Draft, DraftContext } from "./draft.ts";
import { JournalWriter, redoJournal } from "./journal.ts";
import type { Manifest } from "./manifest.ts";
import type { PageFiles } from "./page-files.ts";
import { batchesOf, type PageRange, recordsIn, runsIn } from "./records.ts";
import { together } from "./together.ts";

/** The files before the checkpoint. */
type Base = { readonly files: PageFiles; readonly pageCount: number };

/** Only one checkpoint may be in progress, because two would write to the same end of the files. */
export async function beginCheckpoint(context: DraftContext, header: StreamHeader): Promise<Draft> {
  const { generations } = context;
  const pageCount = generations.pageCountOf(header.generation);
  const files = await generations.open(header.generation);
  try {
    // A checkpoint that grows would fill a missing part with zeros, and so hide the corruption.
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
    // The last pages may be a hole, which no record has written.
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
      // This needs no sync. A start cuts the files again, and the next growth syncs them.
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
