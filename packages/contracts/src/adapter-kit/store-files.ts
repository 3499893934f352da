// Detects when another program deletes, moves or replaces a file that an open store is using.
//
// Writes and fsyncs on an open file keep succeeding after it's been unlinked, so without this check
// the data loss would go unnoticed until the next restart.

import { codeOf } from "../errors.ts";
import * as schema from "./schema.ts";

/** The subset of `fs.statSync` needed to get a file's inode number. */
export type StatFile = (path: string, options: { bigint: true }) => { readonly ino: bigint };

const absenceCodes = new Set<string | undefined>(["ENOENT", "ENOTDIR", "ESTALE"]);

/** Tracks the files that a store will need the next time it's opened. */
export class StoreFiles {
  readonly #stat: StatFile;
  readonly #inodes = new Map<string, bigint>();

  /** @param stat The `statSync` function from `node:fs`. */
  constructor(stat: StatFile) {
    schema.checkArgument(schema.callback, "stat", stat);
    this.#stat = stat;
  }

  /**
   * Starts tracking the file that's currently at `path`, which must exist. Does nothing if the path
   * is already tracked.
   */
  add(path: string): void {
    schema.checkArgument(schema.text, "path", path);
    if (!this.#inodes.has(path)) this.#inodes.set(path, this.#inodeOf(path));
  }

  /** Stops tracking a file. Call this before the store deliberately deletes or replaces it. */
  forget(path: string): void {
    schema.checkArgument(schema.text, "path", path);
    this.#inodes.delete(path);
  }

  /**
   * Returns a tracked path whose file has been deleted, moved or replaced, if there is one. This
   * works even when the process is out of file descriptors.
   */
  findLost(): string | undefined {
    // Check the newest files first. The oldest is usually the lock file, and reporting that would
    // make losing the whole directory look harmless.
    for (const [path, inode] of [...this.#inodes].toReversed()) {
      try {
        if (this.#inodeOf(path) !== inode) return path;
      } catch (error) {
        // Ignore other errors, since they may be transient and don't prove that the file is gone.
        if (absenceCodes.has(codeOf(error))) return path;
      }
    }
    return undefined;
  }

  #inodeOf(path: string): bigint {
    return this.#stat(path, { bigint: true }).ino;
  }
}
