// Implements `log show` and `log verify`, which read a stopped node's data directory, and `snapshot
// inspect`, which reads a backup file. The storage code is imported lazily, and the output is
// formatted by ../offline/reports.ts.

import { readdirSync, statSync } from "node:fs";
import type { Command } from "commander";
import type { DatabaseReport } from "@quorate/sqlite/offline/internal";
import {
  describeCorrupted,
  describeDatabase,
  describeEntry,
  describeIntact,
  describeLog,
  describeSavedSnapshot,
  describeSqliteFile,
  type Inconsistency,
  jsonOfEntry,
  jsonOfLog,
  type Log,
} from "../offline/reports.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { addOutputOption, wholeNumber } from "../program/options.ts";
import type { SnapshotReport } from "../offline/storages.ts";

type ShowFlags = { readonly from?: number; readonly to?: number };

/** How many entries `log show` prints by default. */
const DEFAULT_ENTRIES = 10;

export function addDiskCommands(cli: Cli, snapshot: Command): void {
  const log = cli.program.command("log").description("inspect a stopped node's log");

  addOutputOption(log.command("show <directory>"))
    .description("print the log in a data directory")
    .option("--from <index>", "first entry to print", wholeNumber(1))
    .option("--to <index>", "last entry to print", wholeNumber(1))
    .action((directory: string, flags: ShowFlags) => showLog(cli, directory, flags));

  addOutputOption(log.command("verify <directory>"))
    .description(
      "verify the log and snapshots in a data directory; exits with code 1 if they're corrupted",
    )
    .action((directory: string) => verifyDirectory(cli, directory));

  addOutputOption(snapshot.command("inspect <file>"))
    .description("describe and verify a backup file; exits with code 1 if it's corrupted")
    .action((path: string) => inspectBackup(cli, path));
}

async function showLog(cli: Cli, directory: string, { from, to }: ShowFlags): Promise<void> {
  const inspection = await inspectLogIn(directory);
  const { report } = inspection;
  const lastIndex = to ?? report.last.index;
  const firstIndex = from ?? Math.max(1, lastIndex - DEFAULT_ENTRIES + 1);
  cli.report(jsonOfLog(report), describeLog(report));
  // Print entries one at a time, because the whole log might not fit in a single string.
  for await (const entry of inspection.entries({ firstIndex, lastIndex })) {
    const line = cli.isJson ? JSON.stringify(jsonOfEntry(entry)) : describeEntry(entry);
    cli.io.stdout(`${line}\n`);
  }
  if (report.corruption !== undefined) {
    cli.exitCode = exitCodes.failure;
  }
}

async function verifyDirectory(cli: Cli, directory: string): Promise<void> {
  const { report } = await inspectLogIn(directory);
  const { inspectFileSnapshots } = await import("../offline/storages.ts");
  const { snapshots, unfinished: unfinishedSnapshots } = await inspectFileSnapshots(directory);
  const latest = snapshots.at(-1);
  const database = await inspectDatabaseIn(directory, latest);
  const corruptions = [report, ...snapshots, database].flatMap((part) => part?.corruption ?? []);
  const problems = corruptions.length > 0 ? corruptions : findInconsistencies(report, latest);
  const intact = problems.length === 0;
  const details = {
    intact,
    problems,
    log: jsonOfLog(report),
    snapshots,
    unfinishedSnapshots,
    database,
  };
  if (intact) {
    cli.report(details, describeIntact(report, latest?.index) + describeDatabase(database));
  } else {
    cli.report(details, describeCorrupted(report, problems));
    cli.exitCode = exitCodes.failure;
  }
}

async function inspectBackup(cli: Cli, path: string): Promise<void> {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
    const hint =
      "Pass the path to a backup file. To check a data directory, use `quorate log verify`.";
    throw new UsageError(`"${path}" is not a file`, hint);
  }
  const { rejectStoreFile } = await import("../offline/store-file.ts");
  await rejectStoreFile(path);
  const { isSqliteFile, verifySqliteFile } = await import("../offline/sqlite-file.ts");
  if (await isSqliteFile(path)) {
    const database = verifySqliteFile(path);
    cli.report({ format: "sqlite", database }, describeSqliteFile(path, database.sizeBytes));
    return;
  }
  const { verifySnapshotFile } = await import("@quorate/server/snapshot-file/internal");
  const saved = await verifySnapshotFile(path);
  const { databaseInBackup } = await import("../offline/database.ts");
  const database = await databaseInBackup(path);
  cli.report({ ...saved, database }, describeSavedSnapshot(path, saved, database));
}

async function inspectLogIn(directory: string) {
  await requireFileStorage(directory);
  const { inspectFileLog } = await import("../offline/storages.ts");
  const inspection = await inspectFileLog(directory);
  const { metadata, ...found } = inspection.report;
  const { segments, identity, corruption } = found;
  if (segments.length === 0 && identity === undefined && corruption === undefined) {
    const hint = "Pass a node's data directory, which is the `data` key in its configuration.";
    throw new UsageError(
      `"${directory}" doesn't contain a log written by the \`file\` storage adapter`,
      hint,
    );
  }
  const { clusterIdInMetadata } = await import("@quorate/raft/internal");
  const report: Log = { ...found, clusterId: clusterIdInMetadata({ identity, metadata }) };
  return { ...inspection, report };
}

async function requireFileStorage(directory: string): Promise<void> {
  requireDirectory(directory);
  const { storageTypeOf } = await import("../offline/storages.ts");
  if (storageTypeOf(directory, readdirSync(directory)) === "file") return;
  const hint =
    "Run `quorate snapshot save FILE` against the running node, and inspect that file instead.";
  throw new UsageError(
    `"${directory}" contains SQLite databases, but this command only supports the \`file\` ` +
      "storage adapter",
    hint,
  );
}

/** Verifies the pages of the snapshot's SQLite database, if it has one. */
async function inspectDatabaseIn(
  directory: string,
  snapshot: SnapshotReport | undefined,
): Promise<DatabaseReport | undefined> {
  if (snapshot === undefined || snapshot.corruption !== undefined) return undefined;
  const { databaseInDirectory } = await import("../offline/database.ts");
  return databaseInDirectory(directory, snapshot);
}

function requireDirectory(directory: string): void {
  if (statSync(directory, { throwIfNoEntry: false })?.isDirectory() === true) return;
  throw new UsageError(`"${directory}" is not a directory`, "Pass a node's data directory.");
}

/**
 * Finds inconsistencies that would stop a node from starting even though each file is intact on its
 * own.
 */
function findInconsistencies(log: Log, latest?: SnapshotReport): readonly Inconsistency[] {
  const { directory, identity, clusterId, base, last } = log;
  const remedy =
    "Don't start a node from this directory. If a majority of the nodes are intact, or another " +
    "node is the leader, move it aside. Otherwise restore from a backup, which loses all " +
    "writes made since then.";
  if (last.index === 0 && latest === undefined) return [];
  if (identity === undefined || clusterId === undefined) {
    const missing = identity === undefined ? "identity" : "metadata";
    const means =
      `The directory contains data but its ${missing} is missing, so there's no way to tell ` +
      "where the data came from.";
    return [{ code: "QUORATE_LOG_CORRUPT", file: directory, means, remedy }];
  }
  if (latest?.stored !== undefined && latest.stored.clusterId !== clusterId) {
    const means =
      `The snapshot belongs to cluster ${latest.stored.clusterId}, ` +
      `but the log belongs to cluster ${clusterId}.`;
    return [{ code: "QUORATE_CLUSTER_MISMATCH", file: latest.file, means, remedy }];
  }
  if (base.index > (latest?.index ?? 0)) {
    const found = latest
      ? `the latest snapshot ends at entry ${latest.index}`
      : "there are no snapshots";
    const means =
      `The log starts after entry ${base.index} and needs a snapshot up to that point, but ` +
      `${found}.`;
    return [{ code: "QUORATE_LOG_CORRUPT", file: directory, means, remedy }];
  }
  return [];
}
