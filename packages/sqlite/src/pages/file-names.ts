// The names of the files that the engine and the store share.
//
// A node that receives the database from its leader gets a new generation of these files. The
// generation is the log index of that snapshot, and 0 for the files of a new node.

import { join } from "node:path";

/** The directory of the database, and the generation of its files. */
export type FilesName = { readonly directory: string; readonly generation: number };

/** An ordinary SQLite file, as of the last checkpoint. */
export function databasePath({ directory, generation }: FilesName): string {
  return join(directory, `database-${generation}.sqlite`);
}

/** The checksum of each page of that file, little-endian. Bytes beyond its end count as zeros. */
export function checksumsPath({ directory, generation }: FilesName): string {
  return join(directory, `database-${generation}.checksums`);
}
