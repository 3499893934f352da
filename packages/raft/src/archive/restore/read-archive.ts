// Chooses the point of a restore: a cluster, and an index in one of its periods.

import type { Archive } from "@quorate/contracts";
import { schema } from "@quorate/contracts/adapter-kit";
import {
  choicesOf,
  describeFork,
  describeLoss,
  notRestorable,
  problemsOf,
  withChoices,
} from "./choices.ts";
import {
  type ArchiveOptions,
  endIndexOf,
  historiesIn,
  type History,
  openArchive,
} from "./contents.ts";
import { type ArchivedData, dataAt } from "./data.ts";
import { findTime } from "./find-time.ts";

export type ReadArchiveOptions = ArchiveOptions & {
  /** The index of the last entry, or the time of the last write. Default: the end. */
  readonly at?: number | Date | undefined;
};

const atSchema = schema.is(
  "an index or a valid Date",
  (value) => Number.isSafeInteger(value) || Number.isFinite(Object(value).getTime?.()),
);

/**
 * Returns the data of a cluster at one point of its archive, for `writeNewCluster`. The snapshot
 * and the entries are downloaded and verified while that function reads them.
 *
 * Both functions reject with `QUORATE_NOT_RESTORABLE`, whose `details.choices` lists the periods
 * that can be restored instead, or with `QUORATE_ARCHIVE_FAILED`.
 */
export async function readArchive(
  archive: Archive,
  options: ReadArchiveOptions = {},
): Promise<ArchivedData> {
  const bounded = openArchive(archive, options, { at: schema.optional(atSchema) });
  const [history, ...others] = await requireHistories(bounded, options.clusterId);
  if (others.length > 0) {
    const problem = `the archive ${archive.name} has ${others.length + 1} clusters`;
    throw notRestorable("severalClusters", problem, [history, ...others].flatMap(choicesOf));
  }
  if (history.periods.length === 0) throw notRestorable("damaged", problemsOf(history).join(), []);
  try {
    const index = await indexOf(history, options.at);
    return await dataAt({ history, period: periodAt(history, index), index }, options.onProgress);
  } catch (error) {
    throw withChoices(error, history);
  }
}

/** Like `historiesIn`, but rejects instead of returning no history. */
export async function requireHistories(
  archive: Archive,
  clusterId: string | undefined,
): Promise<readonly [History, ...History[]]> {
  const [first, ...others] = await historiesIn(archive, clusterId);
  if (first !== undefined) return [first, ...others];
  const problem = `the archive ${archive.name} has no cluster`;
  if (clusterId === undefined) throw notRestorable("empty", problem, []);
  const all = await historiesIn(archive);
  throw notRestorable("empty", `${problem} with the id ${clusterId}`, all.flatMap(choicesOf));
}

async function indexOf(history: History, at: ReadArchiveOptions["at"]): Promise<number> {
  if (typeof at === "number") return at;
  if (at !== undefined) return findTime(history, at.getTime());
  // The end of the last period would silently omit the entries behind a lost object.
  return endIndexOf(history.objects);
}

function periodAt(history: History, index: number) {
  const { fork, periods } = history;
  if (fork !== undefined && index > fork.index) {
    throw notRestorable("diverged", describeFork(history) ?? "", choicesOf(history));
  }
  const period = periods.findLast(({ first }) => first.firstIndex <= index);
  if (period !== undefined && index <= period.last.index) return period;
  const loss = period && describeLoss(period);
  if (loss !== undefined) throw notRestorable("damaged", loss, choicesOf(history));
  const problem = `index ${index} is in no period of the archive`;
  throw notRestorable("outside", problem, choicesOf(history));
}
