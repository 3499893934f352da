// Finds the end of an archive, and checks that the archive has the history of this leader.

import { type Archive, fullCodeOf, QuorateError } from "@quorate/contracts";
import { findFork } from "../format/forks.ts";
import { type Listed, listFolder } from "../format/keys.ts";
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
  /** True if the last segment is corrupted. No restore could reach the entries after it. */
  readonly isBroken: boolean;
};

/** Rejects with `QUORATE_ARCHIVE_FAILED/diverged` if the archive has another history. */
export async function surveyArchive(archive: Archive, source: Source): Promise<Survey> {
  const { clusterId, writer } = source;
  const snapshots = await listFolder(archive, { clusterId, folder: "snapshots", index: 0 });
  const index = snapshots.at(-1)?.index ?? 0;
  const recent = await listFolder(archive, { clusterId, folder: "log", index });
  const objects = [...snapshots, ...recent];

  const own = { writer, firstIndex: writer.inheritedIndex + 1, index: source.commitIndex };
  const isAhead = objects.some((object) => object.index > source.commitIndex);
  if (isAhead || findFork([...objects, own]) !== undefined) throw diverged(archive, source);

  const { last, segments = [] } = periodsOf(objects).at(-1) ?? {};
  const endIndex = last?.index ?? 0;
  const lastSegment = recent.find((segment) => segment.index === endIndex);
  const comparison = lastSegment && (await compare(archive, source, lastSegment));
  if (comparison === "different") throw diverged(archive, source);

  for (const { elapsedMs } of objects) source.continueFrom(elapsedMs);
  return {
    snapshots,
    segments: segments.filter((segment) => segment.index > index),
    endIndex,
    isBroken: comparison === "corrupt" && endIndex > index,
  };
}

/**
 * Compares the last entry of a segment with the log. A node that has returned to an older disk may
 * have written other entries with the same terms while the archive was away.
 */
async function compare(archive: Archive, source: Source, segment: Listed) {
  try {
    const archived = (await readSegment(archive, segment)).at(-1);
    if (segment.index < source.firstIndex) return "compacted";
    const own = await source.entryAt(segment.index);
    return archived && isSameEntry(archived, own) ? "same" : "different";
  } catch (error) {
    if (fullCodeOf(error) === "QUORATE_ARCHIVE_FAILED/corrupt") return "corrupt";
    throw error;
  }
}

function diverged({ name }: Archive, { clusterId }: Source): QuorateError {
  const message =
    `the archive ${name} has entries of cluster ${clusterId} that this leader lacks, ` +
    "so nothing is uploaded: these nodes run on older disks, or a copy of their disks runs too";
  return new QuorateError({ code: "QUORATE_ARCHIVE_FAILED", reason: "diverged", message });
}
