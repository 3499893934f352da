// A *survey* lists the latest objects of a cluster. It finds the index at which the uploads
// continue, and checks that the archive has the same history as the leader's log.

import { type Archive, codeOf, QuorateError, reasonOf } from "@quorate/contracts";
import { findDivergence } from "../format/diverged-histories.ts";
import { type Listed, listFolder } from "../format/keys.ts";
import { putMarker } from "../format/object.ts";
import { periodsOf } from "../format/periods.ts";
import { isSameEntry, readSegment } from "../format/segment.ts";
import type { Source } from "./source.ts";

export type Survey = {
  /** All snapshots of the cluster, ascending by index. */
  readonly snapshots: readonly Listed[];
  /** The segments that continue the latest snapshot. */
  readonly segments: readonly Listed[];
  /** The last index of the latest period, or 0 if there is no period. */
  readonly endIndex: number;
  /** The first segment behind a lost object. */
  readonly afterLoss: Listed | undefined;
  /** One of the last segments, if it is corrupted. No restore reaches the entries after it. */
  readonly corrupted: Listed | undefined;
};

type Comparison = "same" | "different" | "corrupt" | "unknown";

/** A single segment may have one entry, which two histories can share by chance. */
const COMPARED_SEGMENTS = 3;

/** Rejects with `QUORATE_ARCHIVE_FAILED/diverged` if the archive has another history. */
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
  // Upload no marker here: a leader that was just deposed finds the next leader's objects too.
  if (objects.some((object) => object.index > source.commitIndex)) throw diverged(archive, source);

  const isOwnEnd = last === undefined || last.writer.id === writer.id;
  const tail = recent.filter((segment) => segment.index <= endIndex).slice(-COMPARED_SEGMENTS);
  const corrupted = isOwnEnd ? undefined : await checkTail(archive, source, { tail, endIndex });

  source.continueAfter(objects);
  return {
    snapshots,
    segments: segments.filter((segment) => segment.index > index),
    endIndex,
    afterLoss: recent.find(({ firstIndex }) => firstIndex > endIndex + 1),
    corrupted: corrupted !== undefined && corrupted.index > index ? corrupted : undefined,
  };
}

/**
 * Compares the last segments with the log, and returns the last corrupted segment. A node that has
 * returned to an older disk may have written other entries with the same terms.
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
    // The object of a release that was rolled back, or one in cold storage, must not stop uploads.
    if (codeOf(error) === "QUORATE_VERSION_MISMATCH" || reasonOf(error) === "denied") {
      return "unknown";
    }
    throw error;
  }
}

/**
 * Uploads a marker that stops later leaders too, and returns the error. After a compaction they
 * have no entries to compare. They would upload a snapshot, and let the other history expire.
 *
 * It applies only while the archive ends at `endIndex`, so a copy cannot stop its original.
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
    `the archive ${name} has entries of cluster ${clusterId} that this leader lacks, ` +
    "so nothing is uploaded: these nodes run on older disks, or a copy of their disks runs too";
  return new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "diverged", message });
}
