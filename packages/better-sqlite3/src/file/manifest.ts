// Reads and writes the manifest, a file in the data directory that records the path of the
// application's database file. It's only written once the database exists, so a failed import
// doesn't leave one behind.

import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { pathExists } from "@quorate/storage-file/internal";
import { errorOf } from "../errors.ts";
import { type DatabasePaths, defaultDirectoryOf } from "./paths.ts";
import { replaceFile } from "./replace.ts";

export type Manifest = {
  /**
   * Stored relative to the working directory, since that may change from one release to the next.
   */
  readonly path: string;
  /** The hash of the file that the cluster was imported from, if any. */
  readonly hash?: string | undefined;
};

export function manifestPathIn(directory: string): string {
  return join(directory, "better-sqlite3.json");
}

export function readManifest(directory: string): Manifest | undefined {
  const path = manifestPathIn(directory);
  if (!pathExists(path)) return undefined;
  try {
    const manifest: Manifest = JSON.parse(readFileSync(path, "utf8"));
    if (typeof manifest.path === "string") return manifest;
    throw new Error('the "path" field is missing or invalid');
  } catch (error) {
    throw errorOf({
      code: "QUORATE_STORAGE_FAILED",
      message: `can't read "${path}": ${String(error)}`,
      hint: "delete the file, and the node will recreate it",
      outcome: "none",
    });
  }
}

export function writeManifest(directory: string, manifest: Manifest): void {
  replaceFile(manifestPathIn(directory), JSON.stringify(manifest));
}

/**
 * Returns true if the manifest belongs to this database file. A default data directory always
 * matches, because it's named after its file and the two can be renamed together.
 */
export function isManifestOf({ file, directory }: DatabasePaths, manifest: Manifest): boolean {
  return basename(manifest.path) === basename(file) || directory === defaultDirectoryOf(file);
}
