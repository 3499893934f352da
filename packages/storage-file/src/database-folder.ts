// The place of a database of `@quorate/sqlite` in a data directory, and its mark. A node without
// that package would find the database only in the log, after it has voted and written.

import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "@quorate/contracts";

const MARK_TEXT =
  "These files belong to a node of a cluster. Start it with openDatabase of @quorate/sqlite.\n" +
  "They lack the latest writes. Do not open, copy or delete them: use db.backup instead.\n";

/** The folder of the database's files in a data directory. It need not exist. */
export class DatabaseFolder {
  readonly path: string;
  /** The path at which `quorate restore` leaves a SQLite file, until it is imported. */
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
   * Never rejects, because a node must also start on a full disk. Without the mark, a node without
   * a database stops later, when it reads the snapshot or the log.
   */
  async mark(): Promise<void> {
    try {
      await mkdir(this.path, { recursive: true, mode: 0o700 });
      await writeFile(this.#markFile, MARK_TEXT, { flag: "wx", mode: 0o600 });
    } catch {
      // Usually the mark exists already.
    }
  }

  isMarked(): boolean {
    return existsSync(this.#markFile);
  }

  /** Throws `QUORATE_STORAGE_MISMATCH/database` if the folder has the mark. */
  checkUnmarked(): void {
    if (!this.isMarked()) return;
    throw new QuorateError({
      code: "QUORATE_STORAGE_MISMATCH",
      reason: "database",
      message: `${this.#data} contains a SQLite database, but this node was started without it`,
    });
  }
}
