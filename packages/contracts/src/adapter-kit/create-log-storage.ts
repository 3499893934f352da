// Builds a `LogStorage` from just two functions: one that loads the log and one that persists
// changes. The entire log is also held in memory, so this works best when snapshots keep it short.

import * as schema from "./schema.ts";
import type { LogStorage, LogStorageSupports } from "../log-storage.ts";
import {
  changeLog,
  emptyLog,
  type LogChange,
  type LogContent,
  readLog,
  storedStateOf,
} from "./log-content.ts";
import { StoreLifecycle } from "./store-lifecycle.ts";

/**
 * The persistence layer that you supply to `createLogStorage`.
 *
 * Errors from `store` are always reported as `QUORATE_STORAGE_FAILED`. Errors from `load` are too,
 * unless they already have a `QUORATE_…` code.
 */
export type LogDisk = {
  /**
   * Returns the persisted content, or undefined if the store is new. Rejects with
   * `QUORATE_LOG_CORRUPT` if the content is corrupted.
   */
  load(): Promise<LogContent | undefined>;
  /**
   * Persists the changes atomically, and resolves once they're durable.
   *
   * `content` is the full log with the changes already applied. Later writes modify it in place, so
   * read it before your first `await`. Calls never overlap, and if one rejects there won't be any
   * more.
   */
  store(changes: readonly LogChange[], content: LogContent): Promise<void>;
  /** See `LogStorage.findLostFile`. */
  findLostFile?(): string | undefined;
  /** Releases all resources. Called even if `load` failed. */
  close?(): Promise<void>;
};

/**
 * Creates a `LogStorage` on top of a `LogDisk`. It validates and orders calls, and batches changes
 * that queue up behind a disk write into a single `store` call (group commit).
 */
export function createLogStorage(
  disk: LogDisk,
  supports: LogStorageSupports = { durable: true },
): LogStorage {
  schema.checkArgument(schema.port("a disk", "load", "store"), "disk", disk);
  schema.checkArgument(schema.object({ durable: schema.flag }), "supports", supports);
  const lifecycle = new StoreLifecycle<LogContent>("log storage");
  const waiting: LogChange[] = [];
  /**
   * The upcoming `store` call that will persist the queued changes, or undefined if nothing is
   * queued.
   */
  let nextStore: Promise<void> | undefined;
  /**
   * The tail of the promise chain of `store` calls. Once a call fails, the chain stays rejected, so
   * nothing more is written to the disk.
   */
  let lastStore = Promise.resolve();
  let closing: Promise<void> | undefined;

  const storeWaiting = async (content: LogContent): Promise<void> => {
    nextStore = undefined;
    try {
      await disk.store(waiting.splice(0), content);
    } catch (error) {
      throw lifecycle.fail(error);
    }
  };
  // Apply the change in memory before the first `await`, so that calls take effect in the order
  // they were made.
  const submit = async (change: LogChange): Promise<void> => {
    const content = lifecycle.use();
    changeLog(content, change);
    waiting.push(change);
    if (nextStore === undefined) {
      lastStore = lastStore.then(() => storeWaiting(content));
      nextStore = lastStore;
    }
    return nextStore;
  };
  const close = async (): Promise<void> => {
    await lifecycle.close(() => lastStore.catch(() => undefined));
    await disk.close?.();
  };

  return {
    supports,
    async load() {
      const content = await lifecycle.load(async () => (await disk.load()) ?? emptyLog());
      return storedStateOf(content);
    },
    initialise: (identity) => submit({ initialise: identity }),
    write: (write) => submit({ write }),
    writeMetadata: (metadata) => submit({ writeMetadata: metadata }),
    compact: (base) => submit({ compact: base }),
    read: async (range) => readLog(lifecycle.use(), range),
    findLostFile: () => disk.findLostFile?.(),
    close() {
      closing ??= close();
      return closing;
    },
  };
}
