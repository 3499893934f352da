// Decides what to do with the database file that the application opens (rule 6 in index.ts).
//
// | At the path  | Cluster has no database         | Cluster has a database             |
// | ------------ | ------------------------------- | ---------------------------------- |
// | nothing      | create one on first connection  | write the marker                   |
// | a plain file | import the file                 | fail, unless the file was imported |
// | the marker   | data was lost; don't create one | do nothing                         |

import { basename, relative } from "node:path";
import { messageOf, type QuorateError } from "@quorate/contracts";
import type { Database } from "@quorate/sqlite";
import { hashOfFile, versionOfFile } from "@quorate/sqlite/internal";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { IGNORED_FILE_HINT, rejection } from "../failures.ts";
import { print } from "../print.ts";
import { configuredDirectory } from "../variables.ts";
import { isManifestOf, manifestPathIn, readManifest, writeManifest } from "./manifest.ts";
import { contentOf } from "./marker.ts";
import { hasJournal, isImmovable, isInUse, replaceWithMarker } from "./move-aside.ts";
import { type DatabasePaths, defaultDirectoryOf } from "./paths.ts";

export class DatabaseFile {
  readonly #paths: DatabasePaths;
  readonly #signal: AbortSignal;
  /**
   * A file in a read-only directory can't be replaced, so remember the last attempt to avoid
   * hashing the file again for every connection.
   */
  #lastAttempt: { readonly version: string; readonly done: Promise<void> } | undefined;

  constructor(paths: DatabasePaths, signal: AbortSignal) {
    this.#paths = paths;
    this.#signal = signal;
  }

  /**
   * Rejects if the file is in use, can't be replaced by the marker, or doesn't match the manifest.
   */
  async check(): Promise<void> {
    const { file, directory } = this.#paths;
    if (isInUse(file)) throw inUse(file);
    // Check this before importing. Failing afterwards would leave behind a cluster in the archive
    // or a member in the peers' configuration.
    if (this.#needsMarker() && isImmovable(file)) {
      throw notReplaceable(this.#paths, "it's a mount point or its directory is read-only");
    }
    const manifest = readManifest(directory);
    if (manifest === undefined) return;
    if (!isManifestOf(this.#paths, manifest)) {
      throw otherDatabase(this.#paths, basename(manifest.path));
    }
    const hash = await this.#hash();
    if (hash !== undefined && hash !== manifest.hash) throw notImported(this.#paths);
  }

  /**
   * Writes the manifest and the marker if they're missing. Only call this once the database exists.
   */
  ensureMarker(database: Database): Promise<void> {
    const version = versionOfFile(this.#paths.file);
    if (this.#lastAttempt?.version === version) return this.#lastAttempt.done;
    const done = this.#ensureMarker(database).catch((error: unknown) => {
      this.#lastAttempt = undefined;
      throw error;
    });
    this.#lastAttempt = { version, done };
    return done;
  }

  async #ensureMarker(database: Database): Promise<void> {
    const { file, directory } = this.#paths;
    if (readManifest(directory) === undefined) await this.#createManifest(database);
    await this.check();
    if (contentOf(file) === "marker" && !hasJournal(file)) return;
    try {
      const aside = await replaceWithMarker(file);
      this.#lastAttempt = undefined;
      if (aside !== undefined) print(movedNotice(file, aside));
    } catch (error) {
      if (this.#needsMarker()) throw notReplaceable(this.#paths, messageOf(error));
      database.node.reportIncident(markerNotWritten(file, error));
    }
  }

  async #createManifest({ engine }: Database): Promise<void> {
    const { file, directory } = this.#paths;
    const path = relative(process.cwd(), file);
    writeManifest(directory, { path, hash: engine.summary.catalog.importedHash });
    await nodeFileSystem.syncDirectory(directory);
  }

  /**
   * Returns true if it's unsafe to run without writing the marker. When a single file is mounted
   * into a container, the default data directory next to it is lost with the container, and the
   * next container would import the stale file again. If `QUORATE_DATA` is set, we trust the user's
   * choice of location.
   */
  #needsMarker(): boolean {
    const { file, directory } = this.#paths;
    const isDefault = configuredDirectory() === undefined && directory === defaultDirectoryOf(file);
    return isDefault && contentOf(file) !== "marker";
  }

  /**
   * Hashes the file, or returns undefined if it isn't an ordinary SQLite file. We check again after
   * hashing because another node may replace the file while we're reading it.
   */
  async #hash(): Promise<string | undefined> {
    const { file } = this.#paths;
    if (contentOf(file) !== "plain") return undefined;
    const hashing = hashOfFile(file, () => this.#signal.aborted);
    await Promise.allSettled([hashing]);
    return contentOf(file) === "plain" ? hashing : undefined;
  }
}

/** Creates the error for a marker whose database can't be found anywhere. */
export function databaseLost({ file, directory }: DatabasePaths): QuorateError {
  return rejection(
    "QUORATE_STORAGE_MISMATCH",
    `"${file}" is the marker file for a replicated database, but the data is missing from ` +
      `"${directory}"`,
    "set QUORATE_DATA and QUORATE_PEERS to their previous values. Alternatively, restore an " +
      "archive into new data directories or replace the marker with a backup, both of which lose " +
      "any later writes. To start with an empty database, delete the marker on every node. Then " +
      "restart",
  );
}

function inUse(file: string): QuorateError {
  const message = `another process has "${file}" open, and any further writes it makes would be lost`;
  return rejection("QUORATE_DATA_LOCKED", message, "stop that process and try again");
}

function otherDatabase({ file, directory }: DatabasePaths, name: string): QuorateError {
  return rejection(
    "QUORATE_STORAGE_MISMATCH",
    `"${directory}" already holds database "${name}", so it can't be used for "${basename(file)}"`,
    "check QUORATE_DATABASE, or give each file its own QUORATE_DATA. If you renamed the file, " +
      `delete "${manifestPathIn(directory)}"`,
  );
}

function notImported({ file, directory }: DatabasePaths): QuorateError {
  return rejection(
    "QUORATE_STORAGE_MISMATCH",
    `the data in "${file}" was never imported into "${directory}" and would be ignored`,
    IGNORED_FILE_HINT,
  );
}

function notReplaceable({ file, directory }: DatabasePaths, cause: string): QuorateError {
  return rejection(
    "QUORATE_STORAGE_FAILED",
    `can't replace "${file}" with a marker file (${cause}), so losing "${directory}" would go ` +
      "undetected",
    "keep the file in a writable directory (in a container, mount the directory rather than " +
      "the file), or set QUORATE_DATA to a directory on a volume and move any existing data " +
      "directory there",
  );
}

function markerNotWritten(file: string, cause: unknown) {
  const consequence =
    contentOf(file) === "plain"
      ? "`cp` and other tools will find a stale copy of the database there"
      : "the application may assume that its database is new";
  return {
    code: "QUORATE_STORAGE_FAILED",
    detail: `can't write the marker file "${file}", so ${consequence}: ${messageOf(cause)}`,
    hint:
      "make the file's directory writable and restart once; in a container, mount the " +
      "directory rather than the file",
  };
}

function movedNotice(file: string, aside: string): string {
  return (
    `quorate: moved the old database file to "${aside}". "${file}" is now a marker file with ` +
    "no data, so copying it is no longer a backup. Use `db.backup()` or QUORATE_ARCHIVE " +
    "instead."
  );
}
