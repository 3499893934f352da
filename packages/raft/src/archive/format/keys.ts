// Formats and parses archive object keys. A key contains everything that a leader or a restore
// needs to select objects, so neither has to download objects that it won't use:
//
//   <cluster id>/<log|snapshots>/<index>-<first index>-<first ms>-<last ms>-<elapsed ms>-<writer>

import type { Archive, ArchiveObject } from "@quorate/contracts";

/**
 * Identifies a leader in a particular term. Every key includes its writer, so leaders can't
 * overwrite each other's objects.
 */
export type Writer = {
  readonly term: number;
  /** The leader's last log index at the time it was elected. */
  readonly inheritedIndex: number;
  /**
   * A random ID that tells a cluster's leaders apart from leaders running on a copy of its disks.
   */
  readonly id: string;
};

export type KeyFields = {
  readonly clusterId: string;
  /** Objects in `log` are *segments*, each holding a run of consecutive committed entries. */
  readonly folder: "log" | "snapshots";
  /** The index of the last entry covered by the object. */
  readonly index: number;
  /** The index of a segment's first entry. For a snapshot, this is the same as `index`. */
  readonly firstIndex: number;
  /** The commit times of the first and last entries, in milliseconds since the Unix epoch. */
  readonly firstMs: number;
  readonly lastMs: number;
  /**
   * The total time that leaders had been writing to this archive when the object was uploaded. See
   * retention.ts.
   */
  readonly elapsedMs: number;
  readonly writer: Writer;
};

export type Listed = KeyFields & ArchiveObject;

const KEY = /^([^/]+)\/(log|snapshots)\/(\d{16})-(\d+)-(\d+)-(\d+)-(\d+)-(\d+)\.(\d+)\.(\w+)$/;

export function keyOf(fields: KeyFields): string {
  const { firstIndex, firstMs, lastMs, elapsedMs, writer } = fields;
  return [keyPrefixOf(fields), firstIndex, firstMs, lastMs, elapsedMs, nameOf(writer)].join("-");
}

/** Returns true for a segment or snapshot, as opposed to a marker. */
export function isDataKey(key: string): boolean {
  return /^[^/]+\/(log|snapshots)\//.test(key);
}

export function nameOf({ term, inheritedIndex, id }: Writer): string {
  return `${term}.${inheritedIndex}.${id}`;
}

/**
 * Returns undefined if the key isn't in our format, so that other applications' objects are left
 * alone.
 */
function parseKey({ key, sizeBytes }: ArchiveObject): Listed | undefined {
  const match = KEY.exec(key);
  if (match === null) return undefined;
  const [, clusterId = "", folder, index, firstIndex, firstMs, lastMs, elapsedMs] = match;
  const [term, inheritedIndex, id = ""] = match.slice(-3);
  return {
    key,
    sizeBytes,
    clusterId,
    folder: folder === "log" ? "log" : "snapshots",
    index: Number(index),
    firstIndex: Number(firstIndex),
    firstMs: Number(firstMs),
    lastMs: Number(lastMs),
    elapsedMs: Number(elapsedMs),
    writer: { term: Number(term), inheritedIndex: Number(inheritedIndex), id },
  };
}

type Place = Pick<KeyFields, "clusterId" | "folder" | "index">;

/** Yields the objects in a folder in key order, starting at the given index (inclusive). */
export async function* objectsFrom(archive: Archive, from: Place): AsyncIterable<Listed> {
  const folder = `${from.clusterId}/${from.folder}/`;
  for await (const object of archive.list(folder, { after: keyPrefixOf(from) })) {
    const listed = parseKey(object);
    if (listed !== undefined) yield listed;
  }
}

export async function firstIn(
  archive: Archive,
  place: Omit<Place, "index">,
): Promise<Listed | undefined> {
  for await (const object of objectsFrom(archive, { ...place, index: 0 })) return object;
  return undefined;
}

export async function listFolder(archive: Archive, from: Place): Promise<Listed[]> {
  const objects: Listed[] = [];
  for await (const object of objectsFrom(archive, from)) objects.push(object);
  return objects;
}

/** Zero-pads the index so that keys sort in index order. */
function keyPrefixOf({ clusterId, folder, index }: Place): string {
  return `${clusterId}/${folder}/${String(index).padStart(16, "0")}`;
}
