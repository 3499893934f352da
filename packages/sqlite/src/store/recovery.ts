// Restores the database files to the state of the latest snapshot when the store is loaded.
// Recovery time doesn't depend on the database size, except when replaying a journal or starting
// for the first time after a restore.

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

/**
 * A snapshot as it's stored in the wrapped store. `manifest` is undefined if the snapshot doesn't
 * include a database.
 */
export type Committed = {
  readonly stored: StoredSnapshot;
  readonly manifest: Manifest | undefined;
  /** The length of the manifest, or of the page stream if the snapshot starts with that instead. */
  readonly prefixBytes: number;
};

/**
 * Loads the wrapped store, which also locks the data directory, and returns its latest snapshot.
 */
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
  // Always fsync the directory, in case an earlier process created generation 0 and crashed before
  // doing so.
  await fileSystem.syncDirectory(directory);
  const { generation, pageCount } = latest?.manifest ?? EMPTY_GENERATION;
  const [missing] = await missingFiles(place, generation);
  if (missing !== undefined) throw unusableFile({ file: missing, problem: "it does not exist" });
  const files = await PageFiles.open(fileSystem, pathsOf(place, generation), "write");
  try {
    // The files may be too long if the process crashed after a checkpoint extended them but before
    // it committed, or after it committed but before it shrank them.
    await files.restoreSize(pageCount);
    await removeMatching(place, temporaryName);
    // If there's no manifest, leave other generations and their journals alone. The snapshots may
    // have been removed by mistake, in which case those files could be the only copy of the data.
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

/**
 * Replays the latest checkpoint's journal if it still exists. Journals are only removed once their
 * pages are on disk, so a missing journal means that the checkpoint finished.
 */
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
