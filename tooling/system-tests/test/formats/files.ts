// Reads a sample's files. This is separate from samples.ts so that the fast tier doesn't load
// the CLI.

import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

/** Reads all the files under a directory, keyed and sorted by their relative paths. */
export function filesIn(directory: string): Map<string, Uint8Array> {
  const paths = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(directory, join(entry.parentPath, entry.name)));
  return new Map(paths.toSorted().map((path) => [path, readFileSync(join(directory, path))]));
}
