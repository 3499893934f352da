// Lists the clusters in an archive, and the periods of each.

import { type Archive, type Clock, systemClock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { archiveSchema, clockSchema } from "../../driver/arguments.ts";
import { BoundedArchive } from "../bounded-archive.ts";
import { findFork, type Fork } from "../format/forks.ts";
import { type Listed, listFolder, objectsIn } from "../format/keys.ts";
import { type Period, periodsOf } from "../format/periods.ts";

/** The options of all functions that read an archive. */
export type ArchiveOptions = {
  /** Selects one of the clusters in the archive. */
  readonly clusterId?: string | undefined;
  /** Ends the work with `QUORATE_ABORTED`. */
  readonly signal?: AbortSignal | undefined;
  /** Called while objects are downloaded. */
  readonly onProgress?: ((progress: { doneBytes: number; totalBytes: number }) => void) | undefined;
  /** Ends a request after 60 s without progress. Default: the system's clock. */
  readonly clock?: Clock | undefined;
};

/** The objects of one cluster. */
export type History = {
  readonly archive: Archive;
  readonly clusterId: string;
  readonly objects: readonly Listed[];
  readonly periods: readonly Period[];
  readonly fork: Fork | undefined;
};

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

/** Returns the histories of all clusters, or that of `clusterId`. */
export async function historiesIn(archive: Archive, clusterId?: string): Promise<History[]> {
  if (clusterId !== undefined && !/^[\w-]+$/.test(clusterId)) return [];
  const all: Listed[] = [];
  const folder = clusterId === undefined ? "" : `${clusterId}/`;
  for await (const object of objectsIn(archive, folder)) all.push(object);
  const histories: History[] = [];
  for (const [id, listed] of Map.groupBy(all, (object) => object.clusterId)) {
    const objects = listed.concat(await overlookedIn(archive, listed));
    const periods = periodsOf(objects);
    histories.push({ archive, clusterId: id, objects, periods, fork: findFork(objects) });
  }
  const startOf = ({ periods }: History): number => periods[0]?.first.firstMs ?? 0;
  return histories.toSorted((one, other) => startOf(one) - startOf(other));
}

/** The listing of a live archive may miss a new segment and show a later one, as after a loss. */
async function overlookedIn(archive: Archive, listed: readonly Listed[]): Promise<Listed[]> {
  const { last, stranded } = periodsOf(listed).at(-1) ?? {};
  if (last === undefined || stranded === undefined) return [];
  const later = listed.filter(({ index }) => index > last.index);
  const keys = new Set(later.map(({ key }) => key));
  const endIndex = endIndexOf(later);
  const again = await listFolder(archive, { ...last, folder: "log", index: last.index + 1 });
  return again.filter(({ key, index }) => index <= endIndex && !keys.has(key));
}

export function endIndexOf(objects: readonly Listed[]): number {
  return objects.reduce((end, { index }) => Math.max(end, index), 0);
}

export function sizeOf(objects: readonly Listed[]): number {
  return objects.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
