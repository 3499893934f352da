// Opens an archive for a tool, and summarises all objects of a cluster as an `Outline`.

import { type Archive, type Clock, systemClock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { archiveSchema, clockSchema } from "../../loop/arguments.ts";
import { BoundedArchive } from "../bounded-archive.ts";
import type { Cluster } from "../format/clusters.ts";
import { findDivergence, type Divergence } from "../format/diverged-histories.ts";
import { type Listed, objectsFrom } from "../format/keys.ts";
import { type Period, periodsOf } from "../format/periods.ts";
import { addToRanges, segmentsFrom } from "../format/segment-ranges.ts";

/** The options of all functions that read an archive. */
export type ArchiveOptions = {
  /** Selects one of the clusters in the archive. A restore then ignores its successors. */
  readonly clusterId?: string | undefined;
  /** Ends the work with `QUORATE_ABORTED`. */
  readonly signal?: AbortSignal | undefined;
  /** Called while objects are downloaded. */
  readonly onProgress?: ((progress: { doneBytes: number; totalBytes: number }) => void) | undefined;
  /** Ends a request after 60 s without progress. Default: the system's clock. */
  readonly clock?: Clock | undefined;
};

/** The clusters among which a restore chooses, oldest first. */
export type Scope = { readonly archive: Archive; readonly clusters: readonly Cluster[] };

/** The objects of one cluster, with ranges in place of segments: format/segment-ranges.ts. */
export type Outline = {
  readonly clusterId: string;
  readonly ranges: readonly Listed[];
  readonly objectCount: number;
  readonly periods: readonly Period[];
  readonly divergence: Divergence | undefined;
};

export type Filter = (object: Listed) => boolean;

const { callback, exactObject, optional, signal, text } = schema;

/** Checks the arguments of a public function, which may have `further` options. */
export function openArchive(
  archive: Archive,
  options: ArchiveOptions,
  further: Readonly<Record<string, schema.Schema>> = {},
): Archive {
  checkArgument(archiveSchema, "archive", archive);
  const optionsSchema = exactObject({
    clusterId: optional(text),
    signal: optional(signal),
    onProgress: optional(callback),
    clock: optional(clockSchema),
    ...further,
  });
  checkArgument(optionsSchema, "options", options);
  const { clock = systemClock } = options;
  return new BoundedArchive(archive, { clock, signal: options.signal, stallMs: 60_000 });
}

export async function* objectsOf(archive: Archive, clusterId: string): AsyncIterable<Listed> {
  yield* segmentsFrom(archive, clusterId, 0);
  yield* objectsFrom(archive, { clusterId, folder: "snapshots", index: 0 });
}

/** Lists the whole cluster, which takes 600 requests for a week of one upload a second. */
export async function outlineOf(
  archive: Archive,
  clusterId: string,
  isIncluded: Filter = () => true,
): Promise<Outline> {
  const ranges: Listed[] = [];
  let objectCount = 0;
  for await (const object of objectsOf(archive, clusterId)) {
    if (!isIncluded(object)) continue;
    addToRanges(ranges, object);
    objectCount += 1;
  }
  return {
    clusterId,
    ranges,
    objectCount,
    periods: periodsOf(ranges),
    divergence: findDivergence(ranges),
  };
}

export function sizeOf(objects: readonly Listed[]): number {
  return objects.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
