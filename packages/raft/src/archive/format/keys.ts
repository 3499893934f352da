// The keys of the objects in an archive. A key has everything that a leader or a restore needs to
// choose objects, so both download only the objects that they use.
//
//   <cluster id>/<log|snapshots>/<index>-<first index>-<first ms>-<last ms>-<elapsed ms>-<writer>

import type { Archive, ArchiveObject } from "@quorate/contracts";

/** One leader in one term. It is part of each key, so two leaders never write the same object. */
export type Writer = {
  readonly term: number;
  /** The last index of the leader's log at its election. */
  readonly inheritedIndex: number;
  /** Random. It distinguishes the leaders of a cluster from those of a copy of its disks. */
  readonly id: string;
};

export type KeyFields = {
  readonly clusterId: string;
  /** An object in `log` is a *segment*: consecutive committed entries. */
  readonly folder: "log" | "snapshots";
  /** The last entry that the object includes. */
  readonly index: number;
  /** The first entry of a segment. For a snapshot, it equals `index`. */
  readonly firstIndex: number;
  /** The commit times of those two entries, in ms since 1970. */
  readonly firstMs: number;
  readonly lastMs: number;
  /** For how long leaders had written to this archive before the upload: see retention.ts. */
  readonly elapsedMs: number;
  readonly writer: Writer;
};

export type Listed = KeyFields & ArchiveObject;

const KEY = /^([^/]+)\/(log|snapshots)\/(\d{16})-(\d+)-(\d+)-(\d+)-(\d+)-(\d+)\.(\d+)\.(\w+)$/;

export function keyOf(fields: KeyFields): string {
  const { firstIndex, firstMs, lastMs, elapsedMs, writer } = fields;
  return [keyPrefixOf(fields), firstIndex, firstMs, lastMs, elapsedMs, nameOf(writer)].join("-");
}

export function nameOf({ term, inheritedIndex, id }: Writer): string {
  return `${term}.${inheritedIndex}.${id}`;
}

/** Returns undefined for an object of another program. Such objects are left alone. */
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

/** Yields the objects of one folder from an index on, inclusive, ascending by key. */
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

/** The index has a fixed width, so that the order of keys is the order of indexes. */
function keyPrefixOf({ clusterId, folder, index }: Place): string {
  return `${clusterId}/${folder}/${String(index).padStart(16, "0")}`;
}
