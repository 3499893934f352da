// Notices that another program has deleted, moved or replaced a file of an open store.
//
// Writes and syncs of an open file succeed even if it has lost its name. The next start would not
// find that data.

import { codeOf } from "../errors.ts";
import * as schema from "./schema.ts";

/** The part of `statSync` of `node:fs` that identifies a file. */
export type StatFile = (path: string, options: { bigint: true }) => { readonly ino: bigint };

const absenceCodes = ["ENOENT", "ENOTDIR", "ESTALE"];

/** The files that a store needs at its next start. */
export class StoreFiles {
  readonly #stat: StatFile;
  readonly #inodes = new Map<string, bigint>();

  /** @param stat `statSync` of `node:fs`. */
  constructor(stat: StatFile) {
    schema.checkArgument(schema.callback, "stat", stat);
    this.#stat = stat;
  }

  /** Remembers the file that has this path now, unless the path is known. It must exist. */
  add(path: string): void {
    schema.checkArgument(schema.text, "path", path);
    if (!this.#inodes.has(path)) this.#inodes.set(path, this.#inodeOf(path));
  }

  /** Call it before the store itself deletes or replaces the file. */
  forget(path: string): void {
    schema.checkArgument(schema.text, "path", path);
    this.#inodes.delete(path);
  }

  /** Returns a path that no longer leads to its file. Needs no file descriptor. */
  findLost(): string | undefined {
    // The oldest file is usually a lock, whose name would make a lost directory look harmless.
    for (const [path, inode] of [...this.#inodes].toReversed()) {
      try {
        if (this.#inodeOf(path) !== inode) return path;
      } catch (error) {
        // Any other error may pass, and does not prove a loss.
        if (absenceCodes.includes(codeOf(error) ?? "")) return path;
      }
    }
    return undefined;
  }

  #inodeOf(path: string): bigint {
    return this.#stat(path, { bigint: true }).ino;
  }
}
