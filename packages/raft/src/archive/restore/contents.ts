// Opens an archive for offline tools, and summarizes a cluster's objects as an `Outline`.

import { type Archive, type Clock, systemClock } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { archiveSchema, clockSchema } from "../../callers/arguments.ts";
import { BoundedArchive } from "../bounded-archive.ts";
import { encryptedArchive } from "../encryption/encrypted-archive.ts";
import { type ArchiveKey, checkKeys } from "../../start/archive-key-option.ts";
import { loadKeyring } from "../encryption/keyring.ts";
import type { Cluster } from "../format/clusters.ts";
import { findDivergence, type Divergence } from "../format/diverged-histories.ts";
import { type Listed, objectsFrom } from "../format/keys.ts";
import { type Period, periodsOf } from "../format/periods.ts";
import { addToRanges, segmentsFrom } from "../format/segment-ranges.ts";

/** Options accepted by every function that reads an archive. */
export type ArchiveOptions = {
  /**
   * The keys that the nodes used to encrypt the archive. If an object needs a key that isn't
   * listed, the operation rejects with `QUORATE_ARCHIVE_FAILED/denied`. Defaults to `"none"`.
   */
  readonly archiveKey?: ArchiveKey | undefined;
  /** Selects a specific cluster in the archive. A restore will ignore that cluster's successors. */
  readonly clusterId?: string | undefined;
  /** Cancels the operation, which then rejects with `QUORATE_ABORTED`. */
  readonly signal?: AbortSignal | undefined;
  /** Called with progress updates while objects are being downloaded. */
  readonly onProgress?: ((progress: { doneBytes: number; totalBytes: number }) => void) | undefined;
  /**
   * The clock used to time out requests that stall for 60 seconds. Defaults to the system clock.
   */
  readonly clock?: Clock | undefined;
};

/** The clusters that a restore can choose from, oldest first. */
export type Scope = { readonly archive: Archive; readonly clusters: readonly Cluster[] };

/**
 * A summary of a cluster's objects, with segments merged into ranges. See format/segment-ranges.ts.
 */
export type Outline = {
  readonly clusterId: string;
  readonly ranges: readonly Listed[];
  readonly objectCount: number;
  readonly periods: readonly Period[];
  readonly divergence: Divergence | undefined;
};

export type Filter = (object: Listed) => boolean;

const { callback, exactObject, optional, signal, text } = schema;

export const archiveOptionFields: Readonly<Record<keyof ArchiveOptions, schema.Schema>> = {
  archiveKey: optional(checkKeys),
  clusterId: optional(text),
  signal: optional(signal),
  onProgress: optional(callback),
  clock: optional(clockSchema),
};

/**
 * Validates a public function's arguments, and adds decryption and timeouts to the archive.
 * `further` holds the schemas for any extra options that the function accepts.
 */
export async function openArchive(
  archive: Archive,
  options: ArchiveOptions,
  further: Readonly<Record<string, schema.Schema>> = {},
): Promise<Archive> {
  checkArgument(archiveSchema, "archive", archive);
  const optionsSchema = exactObject({ ...archiveOptionFields, ...further });
  checkArgument(optionsSchema, "options", options);
  const { clock = systemClock } = options;
  const keyring = await loadKeyring(options.archiveKey);
  const decrypted = encryptedArchive({ archive, keyring, clock });
  const bounds = { clock, signal: options.signal, stallMs: 60_000, maxListingStalls: 3 };
  return new BoundedArchive(decrypted, bounds);
}

export async function* objectsOf(archive: Archive, clusterId: string): AsyncIterable<Listed> {
  yield* segmentsFrom(archive, clusterId, 0);
  yield* objectsFrom(archive, { clusterId, folder: "snapshots", index: 0 });
}

/**
 * Lists all of a cluster's objects. At one upload per second, this takes 600 requests per week of
 * history.
 */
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
