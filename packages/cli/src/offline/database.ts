// Finds the database of `openDatabase` in the data of a cluster. The snapshot of a node only names
// the files of its database, so `recover` needs a copy of them too.

import { createReadStream, existsSync } from "node:fs";
import { basename, join } from "node:path";
import { fullCodeOf, QuorateError } from "@quorate/contracts";
import { DATABASE_PREFIX, replayDatabase } from "@quorate/node/internal";
import type { ClusterData, SnapshotSource } from "@quorate/raft";
import { openSnapshotFile } from "@quorate/server/snapshot-file/internal";
import type { DatabaseReport } from "@quorate/sqlite/offline/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { copyDurably } from "../files/output-file.ts";
import { DatabaseFolder, type SnapshotReport } from "./storages.ts";
import { importSqlite } from "./sqlite-package.ts";
import { copySqliteFile } from "./sqlite-file.ts";

/** More than the header of a database in a snapshot. */
const START_BYTES = 1024;

/**
 * Copies the files that the snapshot of `clusterData` needs, if it has a database. `from` is the
 * old directory.
 *
 * Rejects with `QUORATE_SNAPSHOT_CORRUPT` if those files are corrupted: the new cluster has no peer
 * that could mend them.
 */
export async function copyDatabase(
  { source }: ClusterData,
  { from, to }: { readonly from: string; readonly to: string },
): Promise<void> {
  const report = source && (await databaseOf(source, from));
  // Before the first checkpoint, the database is only in the log.
  const original = new DatabaseFolder(from);
  const newFolder = new DatabaseFolder(to);
  if (report !== undefined || original.isMarked()) await newFolder.mark();
  // A restored node may have stopped before it has imported its backup.
  if (existsSync(original.restoredFile)) await copySqliteFile({ file: original.restoredFile, to });
  if (report === undefined) return;
  checkIntact(report);
  const folder = newFolder.path;
  for (const file of report.files) {
    await copyDurably({ from: file, to: join(folder, basename(file)) });
  }
  await nodeFileSystem.syncDirectory(folder);
  await nodeFileSystem.syncDirectory(to);
}

/** Returns the database in a file of `snapshot save`, if that file has one. */
export async function databaseInBackup(file: string): Promise<DatabaseReport | undefined> {
  return databaseOf(await openSnapshotFile(file), file);
}

/** Verifies the database of an intact snapshot file in the directory `data`, if it has one. */
export async function databaseInDirectory(data: string, { file, index }: SnapshotReport) {
  const read = async (start: number, length: number) =>
    Buffer.concat(await createReadStream(file, { start, end: start + length - 1 }).toArray());
  const headerBytes = (await read(12, 4)).readUInt32LE();
  return inspect(data, { index, start: await read(headerBytes, START_BYTES) });
}

/** Rejects if the data ends inside the import of its database. */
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
    // Without `await`, a rejection would be unhandled while the loop closes the snapshot.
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
    message: `${corruption.file} is corrupted: expected ${corruption.expected}, found ${corruption.found}`,
    hint: corruption.remedy,
  });
}
