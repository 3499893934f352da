// Implements `restore`, which reads an archive or backup file and writes either a data directory
// for a new cluster or a plain SQLite file.

import { existsSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { bytesText } from "@quorate/contracts/internal";
import { checkDataOwner, DEFAULT_CLUSTER } from "@quorate/raft/internal";
import { type Command, Option } from "commander";
import { type ArchiveKeyOptions, isUrl } from "quorate/internal";
import type { Adapters } from "../adapters.ts";
import type { Source } from "../offline/source.ts";
import { type Cli, UsageError } from "../program/cli.ts";
import { wholeNumber } from "../program/options.ts";
import { progressPrinter } from "../program/progress.ts";
import { parseTime, pointText } from "../program/time.ts";
import { defaultArchive } from "./archive.ts";
import { addArchiveKeyOption, type ArchiveKeyFlags, archiveKeyOf } from "./archive-key.ts";
import {
  addInitialVoterOptions,
  firstNodeOf,
  type NodeFlags,
  noteRandomId,
  report,
} from "./first-node.ts";
import { addSettingsOptions, readSettings } from "./node-settings.ts";

type Flags = NodeFlags &
  ArchiveKeyFlags & {
    readonly at?: Date;
    readonly index?: number;
    readonly clusterId?: string;
    readonly to?: string;
  };

type Settings = Flags & {
  readonly adapters: Adapters;
  /** The archive key settings in the config file, if there is one. */
  readonly configuredKey?: ArchiveKeyOptions;
};

const flagsOfNode = ["config", "data", "storageType", "id", "cluster", "peer", "http", "client"];

export function addRestoreCommand(cli: Cli, snapshot: Command, adapters: Adapters): void {
  defineRestore(cli, cli.program.command("restore"), adapters);
  // Add a hidden `snapshot restore` alias, because that's where etcd users will look for it.
  defineRestore(cli, snapshot.command("restore", { hidden: true }), adapters);
}

function defineRestore(cli: Cli, command: Command, adapters: Adapters): void {
  const at = new Option(
    "--at <time>",
    "point in time to restore from the archive, such as 2027-01-15T09:41Z",
  );
  const to = new Option("--to <file>", "write a plain SQLite file instead of creating a cluster");
  command
    .argument(
      "[source]",
      "an archive, or a file written by `backup`, `snapshot save` or `db.backup` (default: " +
        "QUORATE_ARCHIVE)",
    )
    .description("create the first node of a new cluster from an archive or backup file")
    .addOption(at.argParser(parseTime).conflicts("index"))
    .option(
      "--index <index>",
      "last entry to restore (default: the end of the archive)",
      wholeNumber(1),
    )
    .option("--cluster-id <id>", "which cluster to restore if the archive has forked")
    .addOption(to.conflicts(flagsOfNode));
  addArchiveKeyOption(command);
  addSettingsOptions(command, {
    data: "data directory to create; must not contain any data",
    storage: "the new node's storage type (default: QUORATE_STORAGE, `--config`, or `file`)",
  });
  addInitialVoterOptions(command).action((source: string | undefined, flags: Flags) => {
    const location = source ?? defaultArchive(cli);
    return flags.to === undefined
      ? restoreCluster(cli, location, { ...flags, adapters })
      : restoreFile(cli, location, { ...flags, adapters, to: flags.to });
  });
}

async function restoreCluster(cli: Cli, location: string, flags: Settings) {
  const node = await firstNodeOf(flags);
  const { directory, section, configuredKey } = readSettings(cli, flags);
  const { selectStorage } = await import("../offline/selected-storage.ts");
  const into = { directory, storage: selectStorage(flags.adapters, section) };
  const { rejectUsed } = await import("../offline/new-directory.ts");
  const { restoreInto, restoreSqliteFile } = await import("../offline/new-cluster.ts");
  // Check the target directory first, because listing an archive can take minutes.
  await rejectUsed(resolve(directory));
  const source = await openSource(cli, location, { ...flags, configuredKey });
  noteRandomId(cli, flags);
  const cluster = flags.cluster ?? source?.cluster ?? DEFAULT_CLUSTER;
  const initialVoter = { ...node, cluster };
  const created =
    source === undefined
      ? await restoreSqliteFile(into, location, initialVoter)
      : await restoreInto(into, source, initialVoter);
  report(cli, created, { ...initialVoter, isNamed: flags.id !== undefined });
}

async function restoreFile(cli: Cli, location: string, flags: Settings & { to: string }) {
  const { exportDatabase, rejectExisting } = await import("../offline/export-database.ts");
  const { originOfSource } = await import("../offline/new-cluster.ts");
  const file = resolve(flags.to);
  rejectExisting(file);
  const source = await openSource(cli, location, flags);
  if (source === undefined) {
    throw new UsageError(
      `"${location}" is already a plain SQLite file`,
      "You can open or copy it directly.",
    );
  }
  const sizeBytes = await exportDatabase(file, source);
  const from = originOfSource(source);
  const text =
    `Wrote plain SQLite file "${file}" (${bytesText(sizeBytes)}).\nIt contains the database ` +
    `from cluster "${from.cluster}", up to ${pointText(from)}.\n`;
  cli.report({ file, sizeBytes, from }, text);
}

/**
 * Opens an archive or backup file. Returns undefined for a plain SQLite file, which doesn't contain
 * any cluster data.
 */
async function openSource(
  cli: Cli,
  location: string,
  flags: Settings,
): Promise<Source | undefined> {
  const found = existsSync(location) ? statSync(location) : undefined;
  const hasPoint = (flags.at ?? flags.index ?? flags.clusterId) !== undefined;
  const isArchive = found?.isDirectory() ?? (isUrl(location) || hasPoint);
  if (isArchive) return readPoint(cli, location, flags);
  if (hasPoint) {
    const hint = "Remove `--at`, `--index` and `--cluster-id`, or restore from an archive instead.";
    throw new UsageError(
      `"${location}" is a backup file, which only contains a single point in time`,
      hint,
    );
  }
  const { isSqliteFile } = await import("../offline/sqlite-file.ts");
  const { readBackup } = await import("../offline/source.ts");
  const { rejectStoreFile } = await import("../offline/store-file.ts");
  await rejectStoreFile(location);
  if (await isSqliteFile(location)) return undefined;
  return readBackup(location, cli.io.catchInterrupt?.());
}

async function readPoint(cli: Cli, location: string, flags: Settings): Promise<Source> {
  const { openArchive } = await import("../offline/archive.ts");
  const { readArchive } = await import("@quorate/raft");
  const archiveKey = await archiveKeyOf(cli, flags, flags.configuredKey);
  const archive = await openArchive(location, flags.adapters);
  const signal = cli.io.catchInterrupt?.();
  const data = await readArchive(archive, {
    archiveKey,
    at: flags.at ?? flags.index,
    clusterId: flags.clusterId,
    onProgress: progressPrinter(cli),
    signal,
  });
  checkDataOwner(data, { owner: "quorate", operation: "restore" });
  const point = pointText({ index: data.last.index, timeMs: data.timeMs });
  cli.tell(`Reading cluster "${data.cluster}" from ${archive.name}, up to ${point}.`);
  return { ...data, signal, onWritten: () => cli.io.stderr("Verifying the new data directory.\n") };
}
