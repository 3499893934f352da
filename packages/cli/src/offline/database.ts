// The part of `recover` for a cluster of `openDatabase`. The snapshot of a
// node only names the files of its database, so a new directory needs a copy of them too.

import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import type { ClusterData, SnapshotSource } from "@quorate/raft";
import { openSnapshotFile } from "@quorate/server/snapshot-file/internal";
import { copyDurably, syncDirectory } from "../files/output-file.ts";
import { DatabaseFolder } from "./storages.ts";
import { type DatabaseReport, EXPORT_REMEDY, inspectDatabase } from "./inspect-database.ts";
import { copySqliteFile } from "./sqlite-file.ts";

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
  syncDirectory(folder);
  syncDirectory(to);
}

/** Returns the database in a file of `snapshot save`, if that file has one. */
export async function databaseInBackup(file: string): Promise<DatabaseReport | undefined> {
  return databaseOf(await openSnapshotFile(file), file);
}

async function databaseOf({ snapshot, chunks }: SnapshotSource, data: string) {
  for await (const start of chunks()) {
    return inspectDatabase(data, { index: snapshot.index, start });
  }
  return undefined;
}

function checkIntact({ corruption }: DatabaseReport): void {
  if (corruption === undefined) return;
  throw new QuorateError({
    code: corruption.code,
    message: `${corruption.file} is corrupted: expected ${corruption.expected}, found ${corruption.found}`,
    hint: `Use the directory of another node, or restore a backup. ${EXPORT_REMEDY}`,
  });
}
