// Manages a directory of backup files. Files are named CLUSTER-20300131T120000Z-CLUSTERID.snapshot
// so that they sort chronologically.
//
// Old backups are only deleted once a new backup with the same cluster ID has been verified and
// flushed to disk. Otherwise, if every disk were lost and an empty cluster bootstrapped, its
// backups would push out the good ones.

import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { verifySnapshotFile } from "@quorate/server/snapshot-file/internal";
import { nodeFileSystem, partialPathIn } from "@quorate/storage-file/internal";
import { renameDurably } from "./output-file.ts";

/**
 * The retention policy: keep the newest `keep` backups, plus the last backup from each of the most
 * recent `keepDaily` days that have one.
 */
export type Retention = { readonly keep: number; readonly keepDaily: number };

const backupName = /^(?<cluster>.+)-(?<day>\d{8})T\d{6}Z-(?<id>.+)\.snapshot$/;

export type Backup = {
  readonly file: string;
  readonly clusterId: string;
  readonly index: number;
  readonly deleted: readonly string[];
  /**
   * The newest backup from each cluster that has the same name but a different ID. These backups
   * never expire.
   */
  readonly namesakes: readonly string[];
};

/**
 * Calls `save` to write a new backup, then deletes any expired ones. Nothing is deleted if `save`
 * fails or the new backup is rejected with `QUORATE_SNAPSHOT_CORRUPT`.
 */
export async function backUp(
  directory: string,
  retention: Retention,
  save: (file: string) => Promise<unknown>,
): Promise<Backup> {
  await nodeFileSystem.makeDirectory(directory);
  const unverified = partialPathIn(directory);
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
 * Returns the expired backups that belong to the same cluster as `latest`. Backups with a later
 * timestamp are ignored, so that the new backup can't expire immediately if the clock has gone
 * backwards.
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
  // Later entries overwrite earlier ones, which leaves the last backup from each day.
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
