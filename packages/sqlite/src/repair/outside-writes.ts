// Detects when another program writes to the database file, for example when an operator uses `cp`
// to replace it with an edited copy. The scrub would find the changed pages eventually, but by then
// reads could have returned them and writes could have replicated their values.
//
// Detection is based on the file's modification time. Since `touch` or a crash during a checkpoint
// also changes that time, a mismatch only triggers a check of the pages.

import { closeSync, constants, openSync, readFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import type { DatabaseFiles } from "../wal/database-files.ts";

/**
 * Timestamps are padded to a fixed length so that they can be overwritten in place without
 * allocating disk space.
 */
const TIME_LENGTH = 24;

export class OutsideWrites {
  readonly #files: DatabaseFiles;
  readonly #path: string;
  /** The file's modification time after the last write we know about. */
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

  /**
   * True if the file's modification time matches the one recorded by `save`, usually before the
   * last restart.
   */
  get isAsSaved(): boolean {
    try {
      return Number(readFileSync(this.#path, "latin1")) === this.#knownMs;
    } catch {
      return false;
    }
  }

  /** Returns true if another program has written to the file since the last call. */
  take(): boolean {
    this.#compare();
    const isNoticed = this.#isNoticed;
    this.#isNoticed = false;
    return isNoticed;
  }

  /** Attributes all writes to this node until `endOwnWrite` is called. */
  beginOwnWrite(): void {
    this.#compare();
    this.#ownWriters += 1;
  }

  endOwnWrite(): void {
    this.#ownWriters -= 1;
    this.#knownMs = this.#files.modifiedMs;
  }

  /**
   * Records the modification time so that the next startup doesn't have to check every page. Only
   * call this when there's no known corruption.
   */
  save(): void {
    if (this.#isNoticed) return;
    try {
      const descriptor = openSync(this.#path, constants.O_WRONLY | constants.O_CREAT, 0o600);
      using _ = { [Symbol.dispose]: () => closeSync(descriptor) };
      writeSync(descriptor, String(this.#knownMs).padEnd(TIME_LENGTH));
    } catch {
      // It's safe to ignore the error, because the next startup will just check every page.
    }
  }

  #compare(): void {
    if (this.#ownWriters > 0) return;
    const { modifiedMs } = this.#files;
    this.#isNoticed ||= modifiedMs !== this.#knownMs;
    this.#knownMs = modifiedMs;
  }
}
