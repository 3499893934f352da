// Notices that another program has written the database file, as `cp` does when an operator puts an
// edited copy back. The scrub would find those pages only after reads have returned them, and after
// writes have replicated their values.
//
// The evidence is the file's modification time. `touch` and a crash during a checkpoint change that
// time too, so it is only a reason to check the pages.

import { closeSync, constants, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseFiles } from "../wal/database-files.ts";

/** Every time has this length, so that it overwrites the previous time without needing space. */
const TIME_LENGTH = 24;

export class OutsideWrites {
  readonly #files: DatabaseFiles;
  readonly #path: string;
  /** The modification time after the last write that is accounted for. */
  #knownMs: number;
  #ownWriters = 0;
  #isNoticed = false;

  constructor(files: DatabaseFiles) {
    this.#files = files;
    this.#path = join(files.name.directory, "modified.txt");
    this.#knownMs = files.modifiedMs;
  }

  get knownMs(): number {
    return this.#knownMs;
  }

  /** True if the file has the time that `save` has stored, usually in an earlier process. */
  get isAsSaved(): boolean {
    try {
      return Number(readFileSync(this.#path, "latin1")) === this.#knownMs;
    } catch {
      return false;
    }
  }

  /** Returns true if another program has written since the previous call. */
  take(): boolean {
    this.#compare();
    const isNoticed = this.#isNoticed;
    this.#isNoticed = false;
    return isNoticed;
  }

  /** Attributes all writes to this node, until `endOwnWrite`. */
  beginOwnWrite(): void {
    this.#compare();
    this.#ownWriters += 1;
  }

  endOwnWrite(): void {
    this.#ownWriters -= 1;
    this.#knownMs = this.#files.modifiedMs;
  }

  /** Spares the next start the check of all pages. Call it only while no corruption is known. */
  save(): void {
    if (this.#isNoticed) return;
    try {
      const descriptor = openSync(this.#path, constants.O_WRONLY | constants.O_CREAT, 0o600);
      using _ = { [Symbol.dispose]: () => closeSync(descriptor) };
      writeSync(descriptor, String(this.#knownMs).padEnd(TIME_LENGTH));
    } catch {
      // The next start checks all pages.
    }
  }

  #compare(): void {
    if (this.#ownWriters > 0) return;
    const { modifiedMs } = this.#files;
    this.#isNoticed ||= modifiedMs !== this.#knownMs;
    this.#knownMs = modifiedMs;
  }
}
