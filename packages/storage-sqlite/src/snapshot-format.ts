// The format of the snapshots' database. Content is stored in blocks, whose keys and checksums include their snapshot and
// number. One row of state identifies the latest snapshot. All other blocks belong to unfinished or replaced snapshots.

import { crc32 } from "node:zlib";
import type { StoredSnapshot } from "@quorate/contracts";
import { snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import type { DatabaseKind } from "./open-database.ts";

/** The database of the snapshots. */
export const snapshotDatabase: DatabaseKind = {
  fileName: "snapshots.sqlite",
  // "QrtS"
  applicationId: 0x51727453,
  formatVersion: 1,
  tables: [
    "CREATE TABLE state (id INTEGER PRIMARY KEY, content TEXT NOT NULL, checksum INTEGER NOT NULL) STRICT",
    "CREATE TABLE blocks (block_id INTEGER PRIMARY KEY, checksum INTEGER NOT NULL, data BLOB NOT NULL) STRICT",
  ],
  damaged: snapshotCorrupt,
};

/** Bytes of content in every block except the last. */
export const blockBytes: number = 64 * 1024;
/** Maximum number of blocks of a snapshot: a tebibyte. */
const maxBlocks = 2 ** 24;

/** Identifies a snapshot in the database. */
export type SnapshotKey = {
  readonly number: number;
  /** A random id, so that blocks of two snapshots cannot be mixed. */
  readonly id: string;
};

/** A complete snapshot. */
export type InstalledSnapshot = { readonly key: SnapshotKey; readonly stored: StoredSnapshot };

/** Returns the keys of a snapshot's blocks, from `first` inclusive to `end` exclusive. */
export function blockIds({ number }: Pick<SnapshotKey, "number">): { readonly first: number; readonly end: number } {
  return { first: number * maxBlocks, end: (number + 1) * maxBlocks };
}

export function blockChecksum({ id }: SnapshotKey, blockNumber: number, data: Uint8Array): number {
  return crc32(data, crc32(`${id} ${blockNumber}`));
}

/** Encodes the latest snapshot, or its absence, as content and checksum of the state's row. */
export function encodeLatest(latest: InstalledSnapshot | undefined): readonly [content: string, checksum: number] {
  const content = JSON.stringify({ latest: latest ?? null });
  return [content, crc32(content)];
}

/** Decodes the state's row. Returns undefined if the row is damaged. */
export function decodeLatest(
  row: Readonly<Record<string, unknown>> | undefined,
): { readonly latest: InstalledSnapshot | null } | undefined {
  const content = row?.["content"];
  if (typeof content !== "string" || crc32(content) !== row?.["checksum"]) return undefined;
  // The checksum proves that `encodeLatest` wrote this content.
  return JSON.parse(content) as { readonly latest: InstalledSnapshot | null };
}
