// Makes a log storage from two functions: one that loads the content and one that stores changes. The log is kept in memory
// too, which suits logs that snapshots keep short.

import type { Entry, EntryId } from "@quorate/core";
import { isQuorateError, QuorateError } from "./errors.ts";
import { changeLog, emptyLog, type LogChange, type LogContent, readLog, storedStateOf } from "./log-content.ts";
import type { LogRange, LogStorage, LogStorageSupports, LogWrite, StoredState, StoreIdentity } from "./log-storage.ts";
import * as shape from "./shape.ts";

/** The disk behind a log storage. Errors without a `QUORATE_…` code are reported as `QUORATE_STORAGE_FAILED`. */
export type LogDisk = {
  /** Returns everything that was stored; undefined for a new store. Rejects with `QUORATE_LOG_CORRUPT` if it is damaged. */
  load(): Promise<LogContent | undefined>;
  /**
   * Stores changes, all or none of them, and resolves when they are durable. `content` is the whole content after the changes;
   * read it before the first `await`, because later calls change it. Never called again before it has resolved, nor after it
   * has rejected.
   */
  store(changes: readonly LogChange[], content: LogContent): Promise<void>;
  /** Releases everything. */
  close?(): Promise<void>;
};

/** Makes a log storage that keeps the contract of `LogStorage` if the disk keeps that of `LogDisk`. Joins waiting writes. */
export function createLogStorage(disk: LogDisk, supports: LogStorageSupports = { durable: true }): LogStorage {
  shape.checkArgument(shape.port("a disk", "load", "store"), "disk", disk);
  shape.checkArgument(shape.object({ durable: shape.flag }), "supports", supports);
  return new DiskLogStorage(disk, supports);
}

// Calls change the content before their first `await`, so they take effect in call order.
class DiskLogStorage implements LogStorage {
  readonly supports: LogStorageSupports;
  readonly #disk: LogDisk;
  #content = emptyLog();
  #changes: LogChange[] = [];
  /** Stores the changes above. Undefined if there are none. */
  #nextStore: Promise<void> | undefined;
  /** Stays rejected after a failure, so that nothing is stored after it. */
  #lastStore = Promise.resolve();
  #failure: QuorateError | undefined;
  #closing: Promise<void> | undefined;

  constructor(disk: LogDisk, supports: LogStorageSupports) {
    this.#disk = disk;
    this.supports = supports;
  }

  async load(): Promise<StoredState> {
    this.#check();
    this.#content = (await this.#attempt(() => this.#disk.load())) ?? emptyLog();
    return storedStateOf(this.#content);
  }

  async initialise(identity: StoreIdentity): Promise<void> {
    return this.#change({ initialise: identity });
  }

  async write(write: LogWrite): Promise<void> {
    return this.#change({ write });
  }

  async writeNotes(notes: string): Promise<void> {
    return this.#change({ writeNotes: notes });
  }

  async compact(base: EntryId): Promise<void> {
    return this.#change({ compact: base });
  }

  async read(range: LogRange): Promise<readonly Entry[]> {
    this.#check();
    return readLog(this.#content, range);
  }

  close(): Promise<void> {
    this.#closing ??= this.#lastStore.catch(() => undefined).then(() => this.#disk.close?.());
    return this.#closing;
  }

  #check(): void {
    if (this.#closing !== undefined)
      throw new QuorateError({ code: "QUORATE_CLOSED", message: "The log storage is closed." });
    if (this.#failure !== undefined) throw this.#failure;
  }

  #change(change: LogChange): Promise<void> {
    this.#check();
    changeLog(this.#content, change);
    this.#changes.push(change);
    this.#nextStore ??= this.#lastStore = this.#lastStore.then(() => this.#store());
    return this.#nextStore;
  }

  #store(): Promise<void> {
    const changes = this.#changes;
    this.#changes = [];
    this.#nextStore = undefined;
    return this.#attempt(() => this.#disk.store(changes, this.#content));
  }

  async #attempt<Result>(action: () => Promise<Result>): Promise<Result> {
    try {
      return await action();
    } catch (cause) {
      const message = `The log storage failed: ${cause instanceof Error ? cause.message : String(cause)}.`;
      this.#failure = isQuorateError(cause)
        ? cause
        : new QuorateError({ code: "QUORATE_STORAGE_FAILED", message, cause });
      throw this.#failure;
    }
  }
}
