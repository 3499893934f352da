// Resolves a restore target to a specific cluster and an index within one of its periods.

import { type Archive, systemClock } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import { type Cluster, clustersIn } from "../format/clusters.ts";
import { describeForks, findCluster, forksOf, headsOf, lineageOf } from "../format/lineage.ts";
import type { Period } from "../format/periods.ts";
import {
  choicesIn,
  describeDivergence,
  describeLoss,
  describeLostStart,
  notRestorable,
  withChoices,
} from "./choices.ts";
import { type ArchiveOptions, openArchive, type Scope } from "./contents.ts";
import { type ArchivedData, dataAt } from "./data.ts";
import { type Excerpt, excerptOf } from "./excerpt.ts";
import { placeOfIndex, placeOfTime } from "./follow-lineage.ts";

export type ReadArchiveOptions = ArchiveOptions & {
  /** The log index or time to restore to, inclusive. Defaults to the end of the archive. */
  readonly at?: number | Date | undefined;
};

export const atSchema: schema.Schema = schema.is(
  "an index or a valid Date",
  (value) => Number.isSafeInteger(value) || Number.isFinite(Object(value).getTime?.()),
);

/**
 * Returns a cluster's data as of a given point in its archive, ready to pass to `writeNewCluster`.
 * The snapshot and entries are downloaded and verified as `writeNewCluster` reads them. To restore
 * your own state machine, call `restoreCluster` instead.
 *
 * If the cluster has been restored before, the search starts at the newest cluster and follows its
 * ancestors back to `at`. If the archive has a fork, you must set `clusterId` to choose where to
 * start.
 *
 * Both functions can reject with `QUORATE_ARCHIVE_FAILED` or `QUORATE_NOT_RESTORABLE`. For the
 * latter, `details.choices` lists the periods that can be restored instead.
 */
export async function readArchive(
  archive: Archive,
  options: ReadArchiveOptions = {},
): Promise<ArchivedData> {
  const bounded = await openArchive(archive, options, { at: schema.optional(atSchema) });
  const clusters = await clustersIn(bounded);
  const head = await chooseHead({ archive: bounded, clusters }, options.clusterId);
  const lineage = { archive: bounded, clusters: lineageOf(head, clusters) };
  // Default to the highest known index, so that a lost object causes an error instead of silently
  // truncating the history.
  const { at = head.endIndex, clock = systemClock } = options;
  try {
    const { cluster, index } =
      typeof at === "number"
        ? await placeOfIndex(lineage, head, at)
        : await placeOfTime(lineage, head, at.getTime());
    const excerpt = await excerptOf(lineage, cluster, { firstIndex: index, lastIndex: index });
    const period = await periodAt(excerpt, index);
    const data = await dataAt({ excerpt, period, index }, options.onProgress);
    const descent = {
      parentId: head.clusterId,
      parentEndIndex: head.endIndex,
      sourceId: cluster.clusterId,
      index,
      restoredAtMs: Math.max(Math.floor(clock.wallTime()), head.last.lastMs),
    };
    return { ...data, descent };
  } catch (error) {
    throw await withChoices(error, lineage);
  }
}

export async function noCluster(all: Scope, clusterId: string | undefined): Promise<Error> {
  const wanted = clusterId === undefined ? "cluster" : `cluster with ID ${clusterId}`;
  const problem = `archive "${all.archive.name}" doesn't contain a ${wanted}`;
  return notRestorable("empty", problem, await choicesIn(all));
}

async function chooseHead(all: Scope, clusterId: string | undefined): Promise<Cluster> {
  const { archive, clusters } = all;
  const forks = forksOf(clusters);
  if (clusterId === undefined && forks.length > 0) {
    const problem = describeForks(archive.name, forks);
    throw notRestorable("severalClusters", problem, await choicesIn(all));
  }
  const head = clusterId === undefined ? headsOf(clusters)[0] : findCluster(clusters, clusterId);
  if (head === undefined) throw await noCluster(all, clusterId);
  return head;
}

async function periodAt(excerpt: Excerpt, index: number): Promise<Period> {
  const { clusterId, divergence, periods } = excerpt;
  if (divergence !== undefined && index > divergence.index) {
    const problem = describeDivergence(clusterId, divergence);
    throw notRestorable("diverged", problem, await choicesIn(excerpt));
  }
  const period = periods.findLast(({ first }) => first.firstIndex <= index);
  if (period !== undefined && index <= period.last.index) return period;
  const choices = await choicesIn(excerpt);
  if (periods.length === 0) throw notRestorable("damaged", describeLostStart(clusterId), choices);
  const loss = period && describeLoss(period);
  if (loss !== undefined) throw notRestorable("damaged", loss, choices);
  throw notRestorable(
    "outside",
    `index ${index} is outside the archive's restorable ranges`,
    choices,
  );
}
