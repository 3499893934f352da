// Lists and verifies the contents of an archive. Doesn't need a running cluster.

import type { Archive } from "@quorate/contracts";
import type { Descent } from "../../members/identity/descent.ts";
import { clustersIn } from "../format/clusters.ts";
import type { Listed } from "../format/keys.ts";
import { findCluster, forksOf } from "../format/lineage.ts";
import { readBody, readHeader } from "../format/object.ts";
import { readSegment } from "../format/segment.ts";
import { type ArchivePeriod, choicesOf, isDamage, problemsOf } from "./choices.ts";
import {
  type ArchiveOptions,
  type Filter,
  objectsOf,
  openArchive,
  type Outline,
  outlineOf,
  type Scope,
  sizeOf,
} from "./contents.ts";
import { prefetch } from "./prefetch.ts";
import { noCluster } from "./read-archive.ts";

export type ArchivedCluster = {
  readonly clusterId: string;
  /** The cluster name, or undefined if the object it's read from is damaged. */
  readonly cluster: string | undefined;
  /** Where the cluster was restored from, or undefined if it started empty. */
  readonly descent: Descent | undefined;
  /** Describes each fork that forces a restore to choose between this cluster and another. */
  readonly forks: readonly string[];
  /** The restorable periods, oldest first. Consecutive periods are separated by a gap. */
  readonly periods: readonly ArchivePeriod[];
  readonly objects: number;
  readonly snapshots: number;
  readonly sizeBytes: number;
  /**
   * Describes any lost objects, corrupted objects or diverged histories. Gaps don't count as
   * problems.
   */
  readonly problems: readonly string[];
};

/**
 * Returns the clusters in an archive, oldest first, without verifying their objects. Rejects with
 * `QUORATE_ARCHIVE_FAILED` if the archive can't be read.
 */
export async function listArchive(
  archive: Archive,
  options: ArchiveOptions = {},
): Promise<readonly ArchivedCluster[]> {
  const { all, outlines } = await outlineArchive(archive, options);
  const clusters: ArchivedCluster[] = [];
  for (const outline of outlines) clusters.push(await describeCluster(all, outline));
  return clusters;
}

/**
 * Like `listArchive`, but also downloads every object and verifies its checksums. The returned
 * periods only cover intact objects. Rejects with `QUORATE_NOT_RESTORABLE/empty` if there's nothing
 * to verify.
 */
export async function verifyArchive(
  archive: Archive,
  options: ArchiveOptions = {},
): Promise<readonly ArchivedCluster[]> {
  const { all, outlines } = await outlineArchive(archive, options);
  if (outlines.length === 0) throw await noCluster(all, options.clusterId);
  const totalBytes = sizeOf(outlines.flatMap(({ ranges }) => ranges));
  let doneBytes = 0;
  const onBytes = (bytes: number): void => {
    // Cap the progress at the original total, since a running cluster keeps adding objects.
    doneBytes = Math.min(doneBytes + bytes, totalBytes);
    options.onProgress?.({ doneBytes, totalBytes });
  };
  const clusters: ArchivedCluster[] = [];
  for (const outline of outlines) clusters.push(await verifyCluster(all, outline, onBytes));
  return clusters;
}

async function outlineArchive(archive: Archive, options: ArchiveOptions) {
  const bounded = await openArchive(archive, options);
  const all: Scope = { archive: bounded, clusters: await clustersIn(bounded) };
  const outlines: Outline[] = [];
  for (const { clusterId } of all.clusters) {
    const isSelected = clusterId === (options.clusterId ?? clusterId);
    if (isSelected) outlines.push(await outlineOf(all.archive, clusterId));
  }
  return { all, outlines };
}

async function verifyCluster(all: Scope, outline: Outline, onBytes: (bytes: number) => void) {
  const { archive } = all;
  const { clusterId } = outline;
  const damaged = new Map<string, string>();
  const check = (object: Listed) => findDamage(archive, object, onBytes);
  for await (const [{ key }, damage] of prefetch(objectsOf(archive, clusterId), check)) {
    if (damage !== undefined) damaged.set(key, damage);
  }
  if (damaged.size === 0) return describeCluster(all, outline);
  // List the objects again, because a running cluster may have deleted expired ones in the meantime
  // and those shouldn't be reported as damage.
  const problems = problemsOf(await outlineOf(archive, clusterId));
  for await (const { key } of objectsOf(archive, clusterId)) {
    const damage = damaged.get(key);
    if (damage !== undefined) problems.push(damage);
  }
  const isIntact: Filter = ({ key }) => !damaged.has(key);
  const intact = await outlineOf(archive, clusterId, isIntact);
  return { ...(await describeCluster(all, intact, isIntact)), problems };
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

async function describeCluster(
  { archive, clusters }: Scope,
  outline: Outline,
  isIncluded?: Filter,
): Promise<ArchivedCluster> {
  const { clusterId, ranges } = outline;
  const forks = forksOf(clusters).filter((fork) => fork.clusterId === clusterId);
  return {
    clusterId,
    cluster: await nameOfCluster(archive, outline),
    descent: findCluster(clusters, clusterId)?.descent,
    forks: forks.map(({ problem }) => problem),
    periods: await choicesOf(archive, outline, isIncluded),
    objects: outline.objectCount,
    snapshots: ranges.filter(({ folder }) => folder === "snapshots").length,
    sizeBytes: sizeOf(ranges),
    problems: problemsOf(outline),
  };
}

async function nameOfCluster(archive: Archive, { ranges }: Outline): Promise<string | undefined> {
  const latest = ranges.at(-1);
  try {
    return latest && (await readHeader(archive, latest.key)).cluster;
  } catch (error) {
    if (isDamage(error)) return undefined;
    throw error;
  }
}
