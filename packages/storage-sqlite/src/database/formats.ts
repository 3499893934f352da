// The file names and tables of the two databases: the log and the snapshots. Each database has the
// table `state`, for strings with checksums, and one table for its content.

import type { QuorateError } from "@quorate/contracts";
import {
  type CorruptionDetails,
  logCorrupt,
  markerFileName,
  snapshotCorrupt,
} from "@quorate/contracts/adapter-kit";

export type DatabaseKind = {
  readonly fileName: string;
  /** Stored in the file. Identifies databases of this package and their kind. */
  readonly applicationId: number;
  readonly formatVersion: number;
  /** The statement that creates the table, exactly as SQLite stores it. */
  readonly table: string;
  readonly corrupted: (details: CorruptionDetails) => QuorateError;
};

export const stateTable: string =
  "CREATE TABLE state (id INTEGER PRIMARY KEY, content TEXT NOT NULL, " +
  "checksum INTEGER NOT NULL) STRICT";

export const storageKind = "sqlite";

export const logDatabase: DatabaseKind = {
  // The name of this file also tells other kinds of storage that the directory is taken.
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

/** Bytes of content in every block of a snapshot except the last. */
export const blockBytes: number = 64 * 1024;
