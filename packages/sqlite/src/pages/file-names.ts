// File names shared by the engine and the store.
//
// Whenever a node receives the database from the leader, it creates a new *generation* of these
// files. The generation number is the snapshot's log index, or 0 for a new node.

import { join } from "node:path";

/** Identifies a set of database files by directory and generation. */
export type FilesName = { readonly directory: string; readonly generation: number };

/**
 * Returns the path of the database, which is a regular SQLite file that's current as of the last
 * checkpoint.
 */
export function databasePath({ directory, generation }: FilesName): string {
  return join(directory, `database-${generation}.sqlite`);
}

/**
 * Returns the path of the file that holds a little-endian checksum for each database page. Anything
 * past the end of the file is treated as zero.
 */
export function checksumsPath({ directory, generation }: FilesName): string {
  return join(directory, `database-${generation}.checksums`);
}
