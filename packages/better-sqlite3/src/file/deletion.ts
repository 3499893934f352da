// Notices a program that deletes its file to begin afresh. It has deleted only the marker, and
// would add its first rows to the old ones.

import { existsSync } from "node:fs";
import { unsupported } from "../errors.ts";
import type { Place } from "../protocol.ts";
import { recordPathIn } from "./record.ts";

const seenFiles = new Set<string>();

export function rememberFile(file: string): void {
  if (existsSync(file)) seenFiles.add(file);
}

/** Throws if this thread has seen the file, and now only its database exists. */
export function checkNotDeleted({ file, directory }: Place): void {
  rememberFile(file);
  if (seenFiles.has(file) && !existsSync(file) && existsSync(recordPathIn(directory))) {
    throw unsupported(
      `${file} was deleted, but it was only the marker of a database that still has its rows`,
      `restart to keep them. To begin empty, stop all nodes, and delete ${directory} on each too`,
    );
  }
}
