// A *survey* lists a branch's most recent objects to find out where uploads should resume, and
// whether the archived history matches the leader's log.

import { type Archive, QuorateError, reasonOf } from "@quorate/contracts";
import { findDivergence } from "../format/diverged-histories.ts";
import { type Listed, listFolder } from "../format/keys.ts";
import { putMarker } from "../format/object.ts";
import { periodsOf } from "../format/periods.ts";
import { isSameEntry, readSegment } from "../format/segment.ts";
import { isRefusal, REFUSAL_PATIENCE_MS } from "./refusals.ts";
import type { Source } from "./source.ts";

/**
 * How a branch relates to the leader's log. It's `unknown` if they have no entries in common to
 * compare, and `unreadable` if the archive keeps refusing to return those entries.
 */
type Match = "same" | "different" | "unknown" | "unreadable" | "empty";

export type Survey = {
  readonly branchId: string;
  readonly match: Match;
  /** All of the branch's snapshots, in index order. */
  readonly snapshots: readonly Listed[];
  /** The snapshots, and the segments from the latest snapshot onwards. */
  readonly objects: readonly Listed[];
  /** The object that a restore of the latest state would start from, if there is one. */
  readonly base: Listed | undefined;
  /** The contiguous segments that follow the latest snapshot. */
  readonly segments: readonly Listed[];
  /** The last index of the latest period, or 0 if there are no periods. */
  readonly endIndex: number;
  /** The first segment after a lost object, if any. */
  readonly afterLoss: Listed | undefined;
  /**
   * A recent segment that was found to be corrupted, if any. The entries after it can't be
   * restored.
   */
  readonly corrupted: Listed | undefined;
};

type Comparison =
  | { readonly type: "same" | "different" | "corrupt" | "unknown" }
  | { readonly type: "refused"; readonly error: unknown; readonly refusedMs: number };

/**
 * Compare several segments, because a segment may hold just one entry, which could be identical in
 * two histories by chance.
 */
const COMPARED_SEGMENTS = 3;
/** How long to retry an older segment if the newest one matches. */
const OLDER_PATIENCE_MS = 3000;

/** Surveys a branch. Rejects if a download was refused and is still worth retrying. */
export async function surveyBranch(
  archive: Archive,
  source: Source,
  branchId: string,
): Promise<Survey> {
  const clusterId = branchId;
  const snapshots = await listFolder(archive, { clusterId, folder: "snapshots", index: 0 });
  const index = snapshots.at(-1)?.index ?? 0;
  const recent = await listFolder(archive, { clusterId, folder: "log", index });
  const objects = [...snapshots, ...recent];
  if (objects.length === 0) return emptySurvey(branchId);
  const { last, segments = [] } = periodsOf(objects).at(-1) ?? {};
  const endIndex = last?.index ?? 0;
  const survey: Survey = {
    branchId,
    match: "unknown",
    snapshots,
    objects,
    base: snapshots.at(-1) ?? recent[0],
    segments: segments.filter((segment) => segment.index > index),
    endIndex,
    afterLoss: recent.find(({ firstIndex }) => firstIndex > endIndex + 1),
    corrupted: undefined,
  };
  if (contradictsLeader(objects, source)) return { ...survey, match: "different" };
  if (last === undefined) return survey;
  if (last.writer.id === source.writer.id) return { ...survey, match: "same" };

  // Comparing terms isn't enough, because a node that was reverted to an older disk may have
  // written different entries in the same terms.
  const tail = recent.filter((segment) => segment.index <= endIndex).slice(-COMPARED_SEGMENTS);
  const comparisons = await Promise.all(tail.map((segment) => compare(archive, source, segment)));
  const match = matchOf(comparisons);
  if (match === "unknown" && (await isMarked(archive, survey))) {
    return { ...survey, match: "different" };
  }
  const corrupted = tail[comparisons.findLastIndex(({ type }) => type === "corrupt")];
  return { ...survey, match, corrupted: (corrupted?.index ?? 0) > index ? corrupted : undefined };
}

export function emptySurvey(branchId: string): Survey {
  return {
    branchId,
    match: "empty",
    snapshots: [],
    objects: [],
    base: undefined,
    segments: [],
    endIndex: 0,
    afterLoss: undefined,
    corrupted: undefined,
  };
}

function contradictsLeader(objects: readonly Listed[], { writer, commitIndex }: Source): boolean {
  const own = { writer, firstIndex: writer.inheritedIndex + 1, index: commitIndex };
  if (findDivergence([...objects, own]) !== undefined) return true;
  return objects.some(({ index }) => index > commitIndex);
}

function matchOf(comparisons: readonly Comparison[]): Match {
  const types = comparisons.map(({ type }) => type);
  if (types.includes("different")) return "different";
  const refused = comparisons.filter((comparison) => comparison.type === "refused");
  if (refused.length === 0) return types.includes("same") ? "same" : "unknown";
  const isEndSame = types.at(-1) === "same";
  const patienceMs = isEndSame ? OLDER_PATIENCE_MS : REFUSAL_PATIENCE_MS;
  const recent = refused.find(({ refusedMs }) => refusedMs < patienceMs);
  if (recent !== undefined) throw recent.error;
  return isEndSame ? "same" : "unreadable";
}

async function compare(archive: Archive, source: Source, segment: Listed): Promise<Comparison> {
  try {
    const archived = await readSegment(archive, segment);
    source.refusals.onRead(segment.key);
    if (segment.index < source.firstIndex) return { type: "unknown" };
    const own = await source.read(Math.max(segment.firstIndex, source.firstIndex), segment.index);
    const isSame = own.every((entry) => {
      const other = archived[entry.index - segment.firstIndex];
      return other !== undefined && isSameEntry(entry, other);
    });
    return { type: isSame ? "same" : "different" };
  } catch (error) {
    if (reasonOf(error) === "corrupt") return { type: "corrupt" };
    if (!isRefusal(error)) throw error;
    if (segment.index < source.firstIndex) return { type: "unknown" };
    return { type: "refused", error, refusedMs: source.refusals.onRefused(segment.key) };
  }
}

/**
 * Uploads a marker that keeps this history's later leaders out of the branch. Once the log is
 * compacted, they have no entries left to compare, so if they didn't find a branch of their own,
 * they would upload a snapshot here and let the other history expire.
 *
 * The marker only applies while the branch ends at `endIndex`, and only to leaders that can't
 * compare, so it doesn't affect the history that owns the branch.
 */
export function markDiverged(archive: Archive, survey: Survey): Promise<void> {
  return putMarker(archive, `${markerFolder(survey)}mark`, { endIndex: survey.endIndex });
}

async function isMarked(archive: Archive, survey: Survey): Promise<boolean> {
  for await (const _ of archive.list(markerFolder(survey))) return true;
  return false;
}

function markerFolder({ branchId, endIndex }: Survey): string {
  return `${branchId}/diverged/${endIndex}/`;
}

export function diverged({ name }: Archive, { branchId }: Source): QuorateError {
  const message =
    `archive "${name}" has entries for cluster ${branchId} that don't match this leader's log, ` +
    "and the leader hasn't been able to start a separate branch yet";
  return new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "diverged", message });
}
