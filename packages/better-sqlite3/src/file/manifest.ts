// The manifest: a file in the data directory that names the program's file. It is written once the
// database exists, so a failed import leaves none.

import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { errorOf } from "../errors.ts";
import { type DatabasePaths, defaultDirectoryOf } from "./paths.ts";
import { replaceFile } from "./replace.ts";

export type Manifest = {
  /** Relative to the working directory, which may differ between releases. */
  readonly path: string;
  /** The hash of the file that the cluster has imported, if it began with one. */
  readonly hash?: string | undefined;
};

export function manifestPathIn(directory: string): string {
  return join(directory, "better-sqlite3.json");
}

export function readManifest(directory: string): Manifest | undefined {
  const path = manifestPathIn(directory);
  if (!existsSync(path)) return undefined;
  try {
    const manifest: Manifest = JSON.parse(readFileSync(path, "utf8"));
    if (typeof manifest.path === "string") return manifest;
    throw new Error("it names no file");
  } catch (error) {
    throw errorOf({
      code: "QUORATE_STORAGE_FAILED",
      message: `${path} cannot be read: ${String(error)}`,
      hint: "delete it; the node writes it again",
      outcome: "none",
    });
  }
}

export function writeManifest(directory: string, manifest: Manifest): void {
  replaceFile(manifestPathIn(directory), JSON.stringify(manifest));
}

/** The default directory has the name of its file, so it can be renamed with that file. */
export function isManifestOf({ file, directory }: DatabasePaths, manifest: Manifest): boolean {
  return basename(manifest.path) === basename(file) || directory === defaultDirectoryOf(file);
}
