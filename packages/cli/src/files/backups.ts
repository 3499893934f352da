// Keeps a directory of backups. They are named CLUSTER-20300131T120000Z-CLUSTERID.snapshot, so that
// they sort by time.
//
// Old backups are deleted only after a new backup with the same cluster id is verified and durable.
// If all disks are lost and an empty cluster bootstraps, its backups must not replace the good
// backups.

import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { verifySnapshotFile } from "@quorate/server/snapshot-file/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { renameDurably } from "./output-file.ts";

/**
 * Keeps the latest `keep` backups. Also keeps the last backup of each of the latest `keepDaily`
 * days that have a backup.
 */
export type Retention = { readonly keep: number; readonly keepDaily: number };

const backupName = /^(?<cluster>.+)-(?<day>\d{8})T\d{6}Z-(?<id>.+)\.snapshot$/;

export type Backup = {
  readonly file: string;
  readonly clusterId: string;
  readonly index: number;
  readonly deleted: readonly string[];
  /** The latest backup of each other cluster with the same name. These backups never expire. */
  readonly namesakes: readonly string[];
};

/**
 * Adds the snapshot that `save` writes, and deletes expired backups. If it rejects with the error
 * of `save` or with `QUORATE_SNAPSHOT_CORRUPT`, it has deleted nothing.
 */
export async function backUp(
  directory: string,
  retention: Retention,
  save: (file: string) => Promise<unknown>,
): Promise<Backup> {
  await nodeFileSystem.makeDirectory(directory);
  const unverified = join(directory, `${crypto.randomUUID()}.partial`);
  try {
    await save(unverified);
    const { cluster, clusterId, index } = await verifySnapshotFile(unverified);
    const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "");
    const name = encodeURIComponent(`${cluster}-${time}-${clusterId}.snapshot`);
    const pathOf = (each: string): string => join(directory, each);
    await renameDurably(unverified, pathOf(name));
    const names = (await readdir(directory)).toSorted();
    const sameName = names.filter((each) => partOf(each, "cluster") === partOf(name, "cluster"));
    const deleted = expired(sameName, name, retention).map(pathOf);
    for (const file of deleted) await rm(file, { force: true });
    const namesakes = latestOfOtherIds(sameName, name).map(pathOf);
    return { file: pathOf(name), clusterId, index, deleted, namesakes };
  } finally {
    await rm(unverified, { force: true });
  }
}

/**
 * Returns the expired backups of the cluster of `latest`. It ignores backups with a later time,
 * because otherwise the new backup could expire after the clock was set back.
 */
function expired(
  oldestFirst: readonly string[],
  latest: string,
  { keep, keepDaily }: Retention,
): readonly string[] {
  const own = oldestFirst.filter(
    (name) => partOf(name, "id") === partOf(latest, "id") && name <= latest,
  );
  const newestFirst = own.toReversed();
  // A map keeps the last value of each key.
  const lastOfDays = new Map(own.map((name) => [partOf(name, "day"), name]));
  const daily = new Set([...lastOfDays.values()].toReversed().slice(0, keepDaily));
  return newestFirst.slice(keep).filter((name) => !daily.has(name));
}

function latestOfOtherIds(oldestFirst: readonly string[], own: string): readonly string[] {
  const latestById = new Map(oldestFirst.map((name) => [partOf(name, "id"), name]));
  latestById.delete(partOf(own, "id"));
  return [...latestById.values()];
}

function partOf(name: string, part: "cluster" | "day" | "id"): string | undefined {
  return backupName.exec(name)?.groups?.[part];
}
