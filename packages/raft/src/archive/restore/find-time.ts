// Finds the last entry committed at or before a given time.

import type { Cluster } from "../format/clusters.ts";
import type { Listed } from "../format/keys.ts";
import { readHeader } from "../format/object.ts";
import type { Period } from "../format/periods.ts";
import {
  type ArchivePoint,
  choicesIn,
  describeLoss,
  formatTime,
  notRestorable,
} from "./choices.ts";
import type { Excerpt, IndexRange } from "./excerpt.ts";

/**
 * When commit times are inexact, a restore is allowed to omit writes made up to this long before
 * the target time.
 */
export const TOLERATED_SLACK_MS = 2000;

/** Returns the index range that `findTime` needs to search. */
export function rangeAround({ snapshots, tail }: Cluster, atMs: number): IndexRange {
  const times = [...snapshots, ...tail.slice(-1)].map(({ lastMs }) => lastMs);
  const goesBack = times.some((timeMs, at) => timeMs < (times[at - 1] ?? 0) - TOLERATED_SLACK_MS);
  if (goesBack) return { firstIndex: 0, lastIndex: Infinity };
  // A snapshot's timestamp can be later than the commit time of its last entry, so widen the range
  // by one snapshot on each side.
  const before = snapshots.findLastIndex(({ lastMs }) => lastMs <= atMs);
  const firstIndex = snapshots[before - 1]?.index ?? 0;
  return { firstIndex, lastIndex: snapshots[before + 2]?.index ?? Infinity };
}

/**
 * Returns the index to restore for the given time. Rejects with `QUORATE_NOT_RESTORABLE` unless
 * there's exactly one match.
 */
export async function findTime(excerpt: Excerpt, atMs: number): Promise<number> {
  const { clusterId, periods } = excerpt;
  const time = formatTime(atMs);
  const ambiguous = (problem: string, choices: readonly ArchivePoint[]) => {
    const ranges = choices.map((point) => ({ clusterId, from: point, to: point }));
    return notRestorable("ambiguousTime", problem, ranges);
  };
  const outside = async (place: string) =>
    notRestorable("outside", `${time} is ${place} the archive`, await choicesIn(excerpt));

  const points: ArchivePoint[] = [];
  for (const period of periods) {
    for await (const point of pointsOf(excerpt, period, atMs)) points.push(point);
  }
  const candidates = candidatesFor(points, atMs);
  const [found] = candidates;
  if (found === undefined) throw await outside("before the first recorded time in");
  if (candidates.length > 1 || (points[0]?.timeMs ?? 0) > atMs) {
    throw ambiguous(
      `${time} matches more than one point because a leader's clock went backwards`,
      candidates,
    );
  }
  if (found.timeMs === atMs) return found.index;

  const period = periods.find(({ last }) => last.index >= found.index);
  const segment = period?.segments.find(({ index }) => index > found.index);
  if (segment === undefined) {
    const loss = period && describeLoss(period);
    if (loss !== undefined) throw notRestorable("damaged", loss, await choicesIn(excerpt));
    const isEnd = period === periods.at(-1) && clusterId === excerpt.clusters.at(-1)?.clusterId;
    throw await outside(isEnd ? "after the last write in" : "inside a gap in");
  }
  const { times } = await readHeader(excerpt.archive, segment.key);
  const [index = 0, timeMs = 0, slackMs = 0] = times.find(([upTo]) => upTo > found.index) ?? [];
  if (atMs - (timeMs - slackMs) <= TOLERATED_SLACK_MS) return found.index;
  const problem =
    `entries ${found.index + 1} to ${index} could have been committed before or after ${time}, ` +
    "because the node that uploaded them didn't know their exact commit times";
  throw ambiguous(problem, [found, { index, timeMs }]);
}

/**
 * Returns every point that could be the last one before `atMs`. If the timestamps go backwards
 * there can be several, because we can't tell which clock was wrong.
 */
function candidatesFor(points: readonly ArchivePoint[], atMs: number): readonly ArchivePoint[] {
  const timeAt = (position: number): number => points[position]?.timeMs ?? Infinity;
  const isCrossing = (at: number): boolean => timeAt(at) <= atMs && timeAt(at + 1) > atMs;
  const crossing = points.findIndex((_, at) => isCrossing(at));
  if (crossing === -1) return [];
  const goesBack = (earlier: number, later: number): boolean =>
    timeAt(earlier) - timeAt(later) > TOLERATED_SLACK_MS;
  // The clock jumped backwards after this point, so the entries that follow may really have been
  // committed after `atMs`.
  const beforeStep = points.findLastIndex((_, at) => at < crossing && goesBack(at, crossing));
  // The clock may have been running ahead up to this point, so these entries may really have been
  // committed before `atMs`.
  const endOfLead = points.findIndex((_, at) => at > crossing && goesBack(crossing + 1, at + 1));
  const others = points.some((_, at) => at > crossing && isCrossing(at))
    ? []
    : [beforeStep, endOfLead];
  return points.filter((_, at) => isCrossing(at) || others.includes(at));
}

/**
 * Yields a period's points in order. A segment that spans `atMs` contributes all of its commit
 * times, while other segments only contribute their last.
 */
async function* pointsOf({ archive }: Excerpt, period: Period, atMs: number) {
  const endOf = ({ index, lastMs }: Listed): ArchivePoint => ({ index, timeMs: lastMs });
  let previousIndex = 0;
  if (period.first.folder === "snapshots") {
    yield endOf(period.first);
    previousIndex = period.first.index;
  }
  for (const segment of period.segments) {
    if (segment.firstMs <= atMs && atMs < segment.lastMs) {
      const { times } = await readHeader(archive, segment.key);
      for (const [index, timeMs] of times) {
        if (index > previousIndex) yield { index, timeMs };
      }
    } else {
      yield endOf(segment);
    }
    previousIndex = segment.index;
  }
}
