// Tracks `node:fs` writes that haven't been fsynced, so that they can be rolled back to simulate a
// power failure. An unflushed write isn't a bug in itself, since the file might only be a hint. The
// only way to tell is to discard the write and see whether the store still recovers.

import fs from "node:fs";
import { basename } from "node:path";
import type { FileOperation } from "./file-operations.ts";

/**
 * Lock files are never rolled back. They don't hold any data, and a store might assume that an
 * empty one belongs to a process that's still starting.
 */
const LOCK_FILE = /(?<!b)lock|pid/i;

type Versions = { readonly synced: Buffer; readonly written: Buffer };

export class UnsyncedFiles {
  /** Keyed by inode so that files can be tracked across renames. */
  readonly #versions = new Map<bigint | undefined, Versions>();
  /**
   * Every path the store has used. This is needed because Node.js can't map a file descriptor back
   * to its path.
   */
  readonly #paths = new Set<string>();
  #syncs = 0;
  #writesInFlight = 0;

  /**
   * Returns false while a write is in flight, because it could complete after the earlier writes
   * had been rolled back.
   */
  get canLoseWrites(): boolean {
    return this.#writesInFlight === 0 && this.#losses().length > 0;
  }

  loseWrites(): void {
    for (const { path, synced } of this.#losses()) {
      fs.chmodSync(path, 0o600);
      fs.writeFileSync(path, synced);
    }
  }

  get names(): readonly string[] {
    return this.#losses().map(({ path }) => basename(path));
  }

  onOperation(operation: FileOperation): void {
    const { name, effect, target, destination, flushes } = operation;
    const file = destination ?? target;
    if (typeof file === "string") this.#paths.add(file);
    if (effect === "sync" || flushes) {
      this.#syncs += 1;
      this.#versions.delete(inodeOf(file));
    } else if (effect === "write" || name === "copyFile") {
      this.#followWrite(file, operation);
    }
  }

  #followWrite(file: unknown, { afterwards }: FileOperation): void {
    const synced = this.#syncedContentOf(file) ?? this.#read(file) ?? Buffer.alloc(0);
    const syncsBefore = this.#syncs;
    this.#writesInFlight += 1;
    afterwards(() => {
      this.#writesInFlight -= 1;
      // If there was an fsync during the write, `synced` may be out of date, so it isn't safe to
      // roll back to it.
      if (this.#syncs > syncsBefore) return;
      const written = this.#read(file);
      if (written !== undefined) this.#versions.set(inodeOf(file), { synced, written });
    });
  }

  #losses(): readonly { readonly path: string; readonly synced: Buffer }[] {
    return [...this.#paths].flatMap((path) => {
      const synced = this.#syncedContentOf(path);
      return synced === undefined || LOCK_FILE.test(basename(path)) ? [] : [{ path, synced }];
    });
  }

  /**
   * Returns the file's contents as of its last fsync, or undefined if it isn't known to have
   * unflushed writes.
   */
  #syncedContentOf(file: unknown): Buffer | undefined {
    const versions = this.#versions.get(inodeOf(file));
    if (versions === undefined) return undefined;
    // If the contents have changed unexpectedly, native code has written to the file and may have
    // fsynced it too.
    return this.#read(file)?.equals(versions.written) === true ? versions.synced : undefined;
  }

  /** Reads the file by path, because the store's file descriptor may be write-only. */
  #read(file: unknown): Buffer | undefined {
    const inode = inodeOf(file);
    if (inode === undefined) return undefined;
    const path = [...this.#paths].find((known) => inodeOf(known) === inode);
    try {
      return path === undefined ? undefined : fs.readFileSync(path);
    } catch {
      // A concurrent operation renamed or deleted the file.
      return undefined;
    }
  }
}

/**
 * Returns the inode for a path or file descriptor, or undefined if it doesn't refer to a regular
 * file.
 */
function inodeOf(file: unknown): bigint | undefined {
  try {
    const stats =
      typeof file === "number"
        ? fs.fstatSync(file, { bigint: true })
        : fs.statSync(String(file), { bigint: true });
    return stats.isFile() ? stats.ino : undefined;
  } catch {
    return undefined;
  }
}
