// A directory of backups, named CLUSTER-20300131T120000Z.snapshot. Old ones are deleted only after a new one is verified and durable.

import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { verifySnapshotFile } from "@quorate/server/snapshot-file";
import { renameDurably } from "./output-file.ts";

/** Keeps the latest `keep` backups, and the last one of each of the latest `keepDaily` days that have one. */
export type Retention = { readonly keep: number; readonly keepDaily: number };

const backupName = /^(?<cluster>.+)-(?<day>\d{8})T\d{6}Z\.snapshot$/;

/** Adds the snapshot that `save` writes. Rejects with its error or `QUORATE_SNAPSHOT_CORRUPT`, and then deletes no backup. */
export async function backUp(
  directory: string,
  retention: Retention,
  save: (file: string) => Promise<unknown>,
): Promise<{ readonly file: string; readonly index: number; readonly deleted: readonly string[] }> {
  await mkdir(directory, { recursive: true, mode: 0o700 });
  const unverified = join(directory, `${crypto.randomUUID()}.partial`);
  try {
    await save(unverified);
    const { cluster, index } = await verifySnapshotFile(unverified);
    const name = `${encodeURIComponent(cluster)}-${new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "")}.snapshot`;
    await renameDurably(unverified, join(directory, name));
    const deleted = expired(await readdir(directory), name, retention).map((old) =>
      join(directory, old),
    );
    for (const file of deleted) await rm(file, { force: true });
    return { file: join(directory, name), index, deleted };
  } finally {
    await rm(unverified, { force: true });
  }
}

/** Ignores other files, other clusters, and later dates: a clock that was set back must not expire the new backup. */
function expired(
  names: readonly string[],
  latest: string,
  { keep, keepDaily }: Retention,
): readonly string[] {
  const own = names.filter(
    (name) => partOf(name, "cluster") === partOf(latest, "cluster") && name <= latest,
  );
  const newestFirst = own.toSorted().toReversed();
  // A map keeps the last value of each key.
  const lastOfDays = new Map(newestFirst.toReversed().map((name) => [partOf(name, "day"), name]));
  const daily = new Set([...lastOfDays.values()].toReversed().slice(0, keepDaily));
  return newestFirst.slice(keep).filter((name) => !daily.has(name));
}

function partOf(name: string, part: "cluster" | "day"): string | undefined {
  return backupName.exec(name)?.groups?.[part];
}
