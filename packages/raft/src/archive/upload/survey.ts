// A *survey* lists a cluster's most recent objects to find out where uploads should resume, and
// checks that the archived history matches the leader's log.

import { type Archive, codeOf, QuorateError, reasonOf } from "@quorate/contracts";
import { isWrongKey } from "../encryption/wrong-key.ts";
import { findDivergence } from "../format/diverged-histories.ts";
import { type Listed, listFolder } from "../format/keys.ts";
import { putMarker } from "../format/object.ts";
import { periodsOf } from "../format/periods.ts";
import { isSameEntry, readSegment } from "../format/segment.ts";
import type { Source } from "./source.ts";

export type Survey = {
  /** All of the cluster's snapshots, in index order. */
  readonly snapshots: readonly Listed[];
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

type Comparison = "same" | "different" | "corrupt" | "unknown";

/**
 * Compare several segments, because a segment may hold just one entry, which could be identical in
 * two histories by chance.
 */
const COMPARED_SEGMENTS = 3;

/**
 * Surveys the archive. Rejects with `QUORATE_ARCHIVE_FAILED/diverged` if its history conflicts with
 * the leader's log.
 */
export async function surveyArchive(archive: Archive, source: Source): Promise<Survey> {
  const { clusterId, writer } = source;
  const snapshots = await listFolder(archive, { clusterId, folder: "snapshots", index: 0 });
  const index = snapshots.at(-1)?.index ?? 0;
  const recent = await listFolder(archive, { clusterId, folder: "log", index });
  const objects = [...snapshots, ...recent];
  const { last, segments = [] } = periodsOf(objects).at(-1) ?? {};
  const endIndex = last?.index ?? 0;

  const own = { writer, firstIndex: writer.inheritedIndex + 1, index: source.commitIndex };
  if (findDivergence([...objects, own]) !== undefined) {
    throw await markDiverged(archive, source, endIndex);
  }
  // Don't upload a divergence marker in this case, because a recently deposed leader would also see
  // objects beyond its commit index.
  if (objects.some((object) => object.index > source.commitIndex)) throw diverged(archive, source);

  const isOwnEnd = last === undefined || last.writer.id === writer.id;
  const tail = recent.filter((segment) => segment.index <= endIndex).slice(-COMPARED_SEGMENTS);
  const corrupted = isOwnEnd ? undefined : await checkTail(archive, source, { tail, endIndex });

  source.continueAfter(objects);
  return {
    snapshots,
    base: snapshots.at(-1) ?? recent[0],
    segments: segments.filter((segment) => segment.index > index),
    endIndex,
    afterLoss: recent.find(({ firstIndex }) => firstIndex > endIndex + 1),
    corrupted: corrupted !== undefined && corrupted.index > index ? corrupted : undefined,
  };
}

/**
 * Compares the most recent segments with the log, and returns the last corrupted segment, if any.
 * Comparing terms isn't enough, because a node that was reverted to an older disk may have written
 * different entries in the same terms.
 */
async function checkTail(
  archive: Archive,
  source: Source,
  { tail, endIndex }: { readonly tail: readonly Listed[]; readonly endIndex: number },
): Promise<Listed | undefined> {
  const comparisons = await Promise.all(tail.map((segment) => compare(archive, source, segment)));
  if (comparisons.includes("different")) throw await markDiverged(archive, source, endIndex);
  if (!comparisons.includes("same")) {
    for await (const _ of archive.list(markerFolder(source, endIndex))) {
      throw diverged(archive, source);
    }
  }
  return tail[comparisons.lastIndexOf("corrupt")];
}

async function compare(archive: Archive, source: Source, segment: Listed): Promise<Comparison> {
  try {
    const archived = await readSegment(archive, segment);
    if (segment.index < source.firstIndex) return "unknown";
    const own = await source.read(Math.max(segment.firstIndex, source.firstIndex), segment.index);
    const isSame = own.every((entry) => {
      const other = archived[entry.index - segment.firstIndex];
      return other !== undefined && isSameEntry(entry, other);
    });
    return isSame ? "same" : "different";
  } catch (error) {
    if (reasonOf(error) === "corrupt") return "corrupt";
    if (isWrongKey(error)) throw error;
    // Don't block uploads just because an object is in cold storage or was written by a newer
    // release that has since been rolled back.
    if (codeOf(error) === "QUORATE_VERSION_MISMATCH" || reasonOf(error) === "denied") {
      return "unknown";
    }
    throw error;
  }
}

/**
 * Uploads a marker that stops future leaders from uploading too, and returns the error to throw.
 * Once the log is compacted, those leaders have no entries left to compare, so without the marker
 * they would upload a snapshot and let the other history expire.
 *
 * The marker only applies while the archive ends at `endIndex`, so a copy of a cluster can't block
 * the original.
 */
async function markDiverged(archive: Archive, source: Source, endIndex: number): Promise<Error> {
  if (!source.hasPutMarker) {
    const key = `${markerFolder(source, endIndex)}mark`;
    const [put] = await Promise.allSettled([putMarker(archive, key, { endIndex })]);
    source.hasPutMarker = put.status === "fulfilled";
  }
  return diverged(archive, source);
}

function markerFolder({ clusterId }: Source, endIndex: number): string {
  return `${clusterId}/diverged/${endIndex}/`;
}

function diverged({ name }: Archive, { clusterId }: Source): QuorateError {
  const message =
    `refusing to upload: archive "${name}" has entries for cluster ${clusterId} that this ` +
    "leader doesn't have; either these nodes were started from older disks, or a copy of their " +
    "disks is also running";
  return new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "diverged", message });
}
