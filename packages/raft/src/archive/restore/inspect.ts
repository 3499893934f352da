// Describes and verifies an archive, without a running cluster.

import type { Archive } from "@quorate/contracts";
import type { Listed } from "../format/keys.ts";
import { readBody, readHeader } from "../format/object.ts";
import { periodsOf } from "../format/periods.ts";
import { readSegment } from "../format/segment.ts";
import { type ArchivePeriod, choicesOf, isDamage, problemsOf } from "./choices.ts";
import { type ArchiveOptions, historiesIn, type History, openArchive, sizeOf } from "./contents.ts";
import { prefetch } from "./prefetch.ts";
import { requireHistories } from "./read-archive.ts";

export type ArchivedCluster = {
  readonly clusterId: string;
  /** The name of the cluster. Undefined if the object that would give it is damaged. */
  readonly cluster: string | undefined;
  /** Oldest first. Between two periods is a gap. */
  readonly periods: readonly ArchivePeriod[];
  readonly objects: number;
  readonly snapshots: number;
  readonly sizeBytes: number;
  /** Describes lost and corrupted objects, and a second history. A gap is not a problem. */
  readonly problems: readonly string[];
};

/**
 * Returns the clusters in an archive, oldest first. It does not verify their objects. Rejects with
 * `QUORATE_ARCHIVE_FAILED`.
 */
export async function listArchive(
  archive: Archive,
  options: ArchiveOptions = {},
): Promise<readonly ArchivedCluster[]> {
  const bounded = openArchive(archive, options);
  const clusters: ArchivedCluster[] = [];
  for (const history of await historiesIn(bounded, options.clusterId)) {
    clusters.push(await describeCluster(history));
  }
  return clusters;
}

/**
 * Like `listArchive`, but downloads every object and verifies its checksums. The periods consist of
 * intact objects. Rejects with `QUORATE_NOT_RESTORABLE/empty` if there is nothing to verify.
 */
export async function verifyArchive(
  archive: Archive,
  options: ArchiveOptions = {},
): Promise<readonly ArchivedCluster[]> {
  const bounded = openArchive(archive, options);
  const histories = await requireHistories(bounded, options.clusterId);
  const totalBytes = sizeOf(histories.flatMap(({ objects }) => objects));
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    doneBytes += bytes;
    options.onProgress?.({ doneBytes, totalBytes });
  };
  const clusters: ArchivedCluster[] = [];
  for (const history of histories) clusters.push(await verifyCluster(history, onBytes));
  return clusters;
}

async function verifyCluster(history: History, onBytes: (bytes: number) => void) {
  const { archive, clusterId } = history;
  const damaged = new Map<string, string>();
  const checks = prefetch(history.objects, (object) => findDamage(archive, object, onBytes));
  for await (const [{ key }, damage] of checks) {
    if (damage !== undefined) damaged.set(key, damage);
  }
  // The retention of a running cluster may have deleted objects meanwhile. That is no damage.
  const [current = history] = damaged.size > 0 ? await historiesIn(archive, clusterId) : [];
  const damages = current.objects.flatMap(({ key }) => damaged.get(key) ?? []);
  const objects = history.objects.filter(({ key }) => !damaged.has(key));
  const intact = await describeCluster({ ...history, objects, periods: periodsOf(objects) });
  return { ...intact, problems: [...problemsOf(current), ...damages] };
}

async function findDamage(archive: Archive, object: Listed, onBytes: (bytes: number) => void) {
  let remainingBytes = object.sizeBytes;
  try {
    if (object.folder === "log") {
      await readSegment(archive, object);
      return undefined;
    }
    for await (const { length } of readBody(archive, object.key)) {
      remainingBytes -= length;
      onBytes(length);
    }
    return undefined;
  } catch (error) {
    if (isDamage(error)) return error.message;
    throw error;
  } finally {
    onBytes(remainingBytes);
  }
}

async function describeCluster(history: History): Promise<ArchivedCluster> {
  const { clusterId, objects } = history;
  return {
    clusterId,
    cluster: await nameOfCluster(history),
    periods: choicesOf(history),
    objects: objects.length,
    snapshots: objects.filter(({ folder }) => folder === "snapshots").length,
    sizeBytes: sizeOf(objects),
    problems: problemsOf(history),
  };
}

async function nameOfCluster({ archive, objects }: History): Promise<string | undefined> {
  const latest = objects.at(-1);
  try {
    return latest && (await readHeader(archive, latest.key)).cluster;
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
}
