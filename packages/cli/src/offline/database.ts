// Locates the SQLite database (see `openDatabase`) in a cluster's data. A node's snapshot only
// refers to the database files rather than containing them, so `recover` has to copy those files
// too.

import { createReadStream } from "node:fs";
import { basename, join } from "node:path";
import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { DATABASE_PREFIX, replayDatabase } from "@quorate/node/internal";
import type { ClusterData, SnapshotSource } from "@quorate/raft";
import { openSnapshotFile } from "@quorate/server/snapshot-file/internal";
import type { DatabaseReport } from "@quorate/sqlite/offline/internal";
import { nodeFileSystem, pathExists } from "@quorate/storage-file/internal";
import { copyDurably } from "../files/output-file.ts";
import { DatabaseFolder, type SnapshotReport } from "./storages.ts";
import { importSqlite } from "./sqlite-package.ts";
import { copySqliteFile } from "./sqlite-file.ts";

/** How much of a snapshot to read to be sure of getting the whole database header. */
const START_BYTES = 1024;

/**
 * Copies any database files that the cluster's snapshot depends on. `from` is the old data
 * directory.
 *
 * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if the files are corrupted, because the new cluster won't
 * have a peer to repair them from.
 */
export async function copyDatabase(
  { source }: ClusterData,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
  const report = source && (await databaseOf(source, from));
  // Until the first checkpoint, the database exists only in the log, so check the marker as well as
  // the snapshot.
  const original = new DatabaseFolder(from);
  const newFolder = new DatabaseFolder(to);
  if (report !== undefined || original.isMarked()) await newFolder.mark();
  // If the node was restored from a backup, it may have stopped before importing the file.
  if (pathExists(original.restoredFile)) await copySqliteFile({ file: original.restoredFile, to });
  if (report === undefined) return;
  checkIntact(report);
  const folder = newFolder.path;
  for (const file of report.files) {
    await copyDurably({ from: file, to: join(folder, basename(file)) });
  }
  await nodeFileSystem.syncDirectory(folder);
  await nodeFileSystem.syncDirectory(to);
}

/** Inspects the database in a backup file written by `snapshot save`, if there is one. */
export async function databaseInBackup(file: string): Promise<DatabaseReport | undefined> {
  return databaseOf(await openSnapshotFile(file), file);
}

/** Verifies the database, if any, that an intact snapshot in the `data` directory refers to. */
export async function databaseInDirectory(data: string, { file, index }: SnapshotReport) {
  const read = async (start: number, length: number) =>
    Buffer.concat(await createReadStream(file, { start, end: start + length - 1 }).toArray());
  const headerBytes = (await read(12, 4)).readUInt32LE();
  return inspect(data, { index, start: await read(headerBytes, START_BYTES) });
}

/**
 * Returns true if the cluster data contains a database. Rejects if the data ends partway through a
 * database import.
 */
export async function hasDatabase(data: ClusterData): Promise<boolean> {
  try {
    await replayDatabase({ snapshot: data.source?.chunks(), entries: data.entries });
    return false;
  } catch (error) {
    if (fullCodeOf(error) !== "QUORATE_STORAGE_MISMATCH/database") throw error;
  }
  const { replay } = await importSqlite();
  return replay(data);
}

async function databaseOf({ snapshot, chunks }: SnapshotSource, data: string) {
  for await (const start of chunks()) {
    // The `await` is needed here. Without it, a rejection would go unhandled while the loop is
    // closing the snapshot.
    return await inspect(data, { index: snapshot.index, start });
  }
  return undefined;
}

async function inspect(data: string, snapshot: { index: number; start: Uint8Array }) {
  if (!new TextDecoder().decode(snapshot.start).startsWith(DATABASE_PREFIX)) return undefined;
  const { inspectDatabase } = await importSqlite();
  return inspectDatabase(data, snapshot);
}

function checkIntact({ corruption }: DatabaseReport): void {
  if (corruption === undefined) return;
  throw new QuorateError({
    code: corruption.code,
    message:
      `"${corruption.file}" is corrupted: expected ${corruption.expected}, ` +
      `found ${corruption.found}`,
    hint: corruption.remedy,
  });
}
