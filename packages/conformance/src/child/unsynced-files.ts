// Follows the writes through `node:fs` that no sync has made durable, and undoes them as a loss of
// power can. A correct store may leave a file unsynced, such as a hint. Only its recovery without
// those writes shows whether it needed them.

import fs from "node:fs";
import { basename } from "node:path";
import type { FileOperation } from "./file-operations.ts";

/** A lock holds no data, and a store may take an empty one for that of a starting process. */
const LOCK_FILE = /(?<!b)lock|pid/i;

type Versions = { readonly synced: Buffer; readonly written: Buffer };

export class UnsyncedFiles {
  /** The key is the inode, which stays the same after a rename. */
  readonly #versions = new Map<bigint | undefined, Versions>();
  /** Every path that the store has used. Node cannot tell the path of a descriptor. */
  readonly #paths = new Set<string>();
  #syncs = 0;
  #writesInFlight = 0;

  /** False during a write, which could otherwise land behind the writes that were undone. */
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
      // A sync during the write may have made more durable than `synced`.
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

  /** Returns undefined unless the file is known to have unsynced writes. */
  #syncedContentOf(file: unknown): Buffer | undefined {
    const versions = this.#versions.get(inodeOf(file));
    if (versions === undefined) return undefined;
    // Native code that has changed the file may also have synced it.
    return this.#read(file)?.equals(versions.written) === true ? versions.synced : undefined;
  }

  /** Reads by a path, because the store's descriptor may permit only writes. */
  #read(file: unknown): Buffer | undefined {
    const inode = inodeOf(file);
    if (inode === undefined) return undefined;
    const path = [...this.#paths].find((known) => inodeOf(known) === inode);
    try {
      return path === undefined ? undefined : fs.readFileSync(path);
    } catch {
      // An operation in flight has renamed or deleted the file.
      return undefined;
    }
  }
}

/** Returns undefined unless `file` is the path or the descriptor of a regular file. */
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
