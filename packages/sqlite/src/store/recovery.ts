// Brings the files into the state of the latest snapshot when the store is loaded. Apart from the
// redo of a journal and the first start after a restore, the work does not depend on the size of
// the database.

import { basename } from "node:path";
import type { SnapshotStore, StoredSnapshot } from "@quorate/contracts";
import { decodeHeader, endOfRecords, HEADER_BYTES } from "../pages/page-stream.ts";
import {
  journalName,
  journalPath,
  missingFiles,
  pathsOf,
  removeGenerationsExcept,
  removeMatching,
  type StoreDirectory,
  temporaryName,
  unusableFile,
} from "./directory.ts";
import { Generations } from "./generations.ts";
import { redoJournal } from "./journal.ts";
import { decodeManifest, MANIFEST_BYTES, type Manifest } from "./manifest.ts";
import { EMPTY_GENERATION, provideEmptyDatabase } from "./no-database.ts";
import { PageFiles } from "./page-files.ts";
import { unpack } from "./unpack.ts";

/** A snapshot as the wrapped store has it. The manifest is undefined without a database. */
export type Committed = {
  readonly stored: StoredSnapshot;
  readonly manifest: Manifest | undefined;
  /** The length of the manifest, or of the stream of pages that stands in its place. */
  readonly prefixBytes: number;
};

/** Loads the wrapped store, which locks the data directory, and returns its latest snapshot. */
export async function loadCommitted(
  place: StoreDirectory,
  store: SnapshotStore,
): Promise<Committed | undefined> {
  await store.load();
  const reader = await store.openLatest();
  if (reader === undefined) return undefined;
  try {
    const start = await reader.read(0, Math.max(HEADER_BYTES, MANIFEST_BYTES));
    const stored = reader.snapshot;
    const header = decodeHeader(start);
    if (header === undefined) {
      return { stored, manifest: decodeManifest(start), prefixBytes: MANIFEST_BYTES };
    }
    const manifest = await unpack(place, reader, header);
    return { stored, manifest, prefixBytes: endOfRecords(header) };
  } finally {
    await reader.close();
  }
}

export async function recover(
  place: StoreDirectory,
  latest: Committed | undefined,
): Promise<Generations> {
  const { fileSystem, directory } = place;
  await fileSystem.makeDirectory(directory);
  if (latest?.manifest === undefined) await provideEmptyDatabase(place);
  // A process may have crashed between creating generation 0 and syncing the directory.
  await fileSystem.syncDirectory(directory);
  const { generation, pageCount } = latest?.manifest ?? EMPTY_GENERATION;
  const [missing] = await missingFiles(place, generation);
  if (missing !== undefined) throw unusableFile({ file: missing, problem: "it does not exist" });
  const files = await PageFiles.open(fileSystem, pathsOf(place, generation), "write");
  try {
    // The files are longer if a checkpoint grew before its commit, or was to shrink after it.
    await files.restoreSize(pageCount);
    await removeMatching(place, temporaryName);
    // Without a manifest, other generations and their journals stay. The snapshots may be missing
    // by mistake, and those files may be the only copy of the data.
    if (latest?.manifest !== undefined) {
      await finishCheckpoint(place, files, {
        index: latest.stored.index,
        manifest: latest.manifest,
      });
      await removeGenerationsExcept(place, [generation]);
    }
    return new Generations(place, { generation, pageCount }, files);
  } catch (error) {
    await files.release();
    throw error;
  }
}

/** A journal is removed only after its pages are durable, so a missing journal needs no redo. */
async function finishCheckpoint(
  place: StoreDirectory,
  files: PageFiles,
  { index, manifest }: { readonly index: number; readonly manifest: Manifest },
): Promise<void> {
  const path = journalPath(place, index);
  const names = await place.fileSystem.list(place.directory);
  if (manifest.journal.recordCount > 0 && names.includes(basename(path))) {
    await redoJournal(place, { path, summary: manifest.journal, files });
  }
  await removeMatching(place, journalName);
}
