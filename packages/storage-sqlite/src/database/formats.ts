// File names and schemas for the log and snapshot databases. Each has a `state` table of
// checksummed strings, plus one table for its entries or blocks.

import type { QuorateError } from "@quorate/contracts";
import {
  type CorruptionDetails,
  logCorrupt,
  markerFileName,
  snapshotCorrupt,
} from "@quorate/contracts/adapter-kit";

export type DatabaseKind = {
  readonly fileName: string;
  /** Stored in the file header to identify it as one of our log or snapshot databases. */
  readonly applicationId: number;
  readonly formatVersion: number;
  /**
   * The `CREATE TABLE` statement. This must exactly match the text that SQLite stores in its
   * schema.
   */
  readonly table: string;
  readonly corrupted: (details: CorruptionDetails) => QuorateError;
};

export const stateTable: string =
  "CREATE TABLE state (id INTEGER PRIMARY KEY, content TEXT NOT NULL, " +
  "checksum INTEGER NOT NULL) STRICT";

export const storageKind = "sqlite";

export const logDatabase: DatabaseKind = {
  // This file doubles as a marker that tells other storage adapters the directory is taken.
  fileName: markerFileName(storageKind),
  // "QrtL"
  applicationId: 0x5172744c,
  formatVersion: 1,
  table:
    "CREATE TABLE entries (entry_index INTEGER PRIMARY KEY, term INTEGER NOT NULL, " +
    "kind TEXT NOT NULL, checksum INTEGER NOT NULL, data BLOB NOT NULL) STRICT",
  corrupted: logCorrupt,
};

export const snapshotDatabase: DatabaseKind = {
  fileName: "snapshots.sqlite",
  // "QrtS"
  applicationId: 0x51727453,
  formatVersion: 1,
  table:
    "CREATE TABLE blocks (block_id INTEGER PRIMARY KEY, checksum INTEGER NOT NULL, " +
    "data BLOB NOT NULL) STRICT",
  corrupted: snapshotCorrupt,
};

/** The number of content bytes in each snapshot block. The last block may be shorter. */
export const blockBytes: number = 64 * 1024;
