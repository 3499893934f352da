// Manages the marker, a short text file that replaces the application's database file once the
// cluster holds the data. The application still sees that its file exists, but any other SQLite
// client fails with "file is not a database".

import { closeSync, existsSync, mkdirSync, openSync, readSync } from "node:fs";
import { dirname } from "node:path";
import { pathExists } from "@quorate/storage-file/internal";
import { unsupported } from "../errors.ts";
import { isManifestOf, manifestPathIn, readManifest } from "./manifest.ts";
import type { DatabasePaths } from "./paths.ts";
import { replaceFile } from "./replace.ts";

/** Existing markers are recognized by this exact line, so it must never be reworded. */
const FIRST_LINE =
  "Quorate replicates this database. This file is only a marker, and has no data.\n";
const TEXT = `${FIRST_LINE}
Copying this file does NOT back up the database. Use db.backup() or QUORATE_ARCHIVE.
To open the database, set QUORATE_DATABASE to this file and run the application with
node --import @quorate/better-sqlite3/register
The data is in QUORATE_DATA or, by default, in the directory <this file>.quorate.
Deleting this file does not delete the database.
`;

/**
 * Classifies a file, where `plain` means an ordinary SQLite database. An empty file counts as
 * `none`, because some tools create one before opening the database.
 */
export function contentOf(file: string): "none" | "marker" | "plain" {
  const head = Buffer.alloc(FIRST_LINE.length);
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, "r");
    if (readSync(descriptor, head) === 0) return "none";
    return head.toString() === FIRST_LINE ? "marker" : "plain";
  } catch (error) {
    // Assume that an unreadable file contains data. The import will fail and report the cause.
    return Object(error).code === "ENOENT" ? "none" : "plain";
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

export function writeMarker(file: string): void {
  mkdirSync(dirname(file), { recursive: true });
  replaceFile(file, TEXT);
}

/**
 * Recreates a missing marker. A new container or release may keep the data directory but lose the
 * marker.
 */
export function restoreMarker(paths: DatabasePaths): void {
  try {
    if (pathExists(paths.file) || pathExists(`${paths.file}-wal`)) return;
    const manifest = readManifest(paths.directory);
    if (manifest !== undefined && isManifestOf(paths, manifest)) writeMarker(paths.file);
  } catch {
    // Safe to ignore, because the node will try again and report the error.
  }
}

const seenFiles = new Set<string>();

export function rememberIfExists(file: string): void {
  if (existsSync(file)) seenFiles.add(file);
}

/**
 * Throws if the application deleted its database file in order to start from scratch. That only
 * deletes the marker, so the application would end up adding its initial rows to the old data.
 */
export function checkNotDeleted({ file, directory }: DatabasePaths): void {
  rememberIfExists(file);
  if (seenFiles.has(file) && !pathExists(file) && pathExists(manifestPathIn(directory))) {
    throw unsupported(
      `"${file}" was deleted, but it was only a marker file and the database still contains ` +
        "its data",
      "restart to keep the data. To start with an empty database, stop all nodes and also " +
        `delete "${directory}" on each one`,
    );
  }
}
