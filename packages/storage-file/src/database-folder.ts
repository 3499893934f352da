// Locates the `@quorate/sqlite` database inside a data directory and manages its marker file. The
// marker lets a node that's started without `@quorate/sqlite` fail early. Otherwise the node would
// only notice the database when it read the log, by which time it may have voted and written.

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "@quorate/contracts";
import { nodeFileSystem } from "./disk/file-system.ts";
import { pathExists } from "./disk/path-exists.ts";

const MARK_TEXT =
  "These files belong to a node of a cluster. Start it with openDatabase of @quorate/sqlite.\n" +
  "They lack the latest writes. Do not open, copy or delete them: use db.backup instead.\n";

/** The subdirectory that holds the database files. It may not exist yet. */
export class DatabaseFolder {
  readonly path: string;
  /** Where `quorate restore` leaves a SQLite file that's waiting to be imported. */
  readonly restoredFile: string;
  readonly #data: string;
  readonly #markFile: string;

  constructor(data: string) {
    this.path = join(data, "sqlite");
    this.restoredFile = join(data, "restored-backup.db");
    this.#data = data;
    this.#markFile = join(this.path, "created.txt");
  }

  /**
   * Writes the marker file. Errors are ignored so that a node can still start on a full disk. If
   * the marker is missing, a node started without the database will still stop once it reads the
   * snapshot or the log.
   */
  async mark(): Promise<void> {
    try {
      await nodeFileSystem.makeDirectory(this.path);
      await writeFile(this.#markFile, MARK_TEXT, { flag: "wx", mode: 0o600, flush: true });
      await nodeFileSystem.syncDirectory(this.path);
    } catch {
      // The usual cause is that the marker already exists.
    }
  }

  isMarked(): boolean {
    return pathExists(this.#markFile);
  }

  /** Throws `QUORATE_STORAGE_MISMATCH/database` if the marker file exists. */
  checkUnmarked(): void {
    if (!this.isMarked()) return;
    throw new QuorateError({
      code: "QUORATE_STORAGE_MISMATCH",
      reason: "database",
      message: `"${this.#data}" contains a SQLite database, but this node was started without it`,
    });
  }
}
