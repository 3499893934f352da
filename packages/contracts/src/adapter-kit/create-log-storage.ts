// Builds a log storage from two functions that load the content and store changes. The whole log is
// also kept in memory, which suits logs that snapshots keep short.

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
 * The persistence behind `createLogStorage`.
 *
 * Every error of `store` becomes `QUORATE_STORAGE_FAILED`. So does an error of `load`, unless it
 * has a `QUORATE_…` code.
 */
export type LogDisk = {
  /**
   * Returns the stored content, or undefined for a new store. Rejects with `QUORATE_LOG_CORRUPT` if
   * the content is corrupted.
   */
  load(): Promise<LogContent | undefined>;
  /**
   * Stores the changes atomically, and resolves when they are durable.
   *
   * `content` is the whole content after the changes. Read it before the first `await`, because
   * later writes modify it. Calls never overlap, and no call follows a call that has rejected.
   */
  store(changes: readonly LogChange[], content: LogContent): Promise<void>;
  /** See `LogStorage.findLostFile`. */
  findLostFile?(): string | undefined;
  /** Releases all resources. It is called even if `load` has failed. */
  close?(): Promise<void>;
};

/**
 * Builds a `LogStorage` on a disk. It validates and orders the calls, and passes all changes that
 * wait for the disk to one call of `store` (group commit).
 */
export function createLogStorage(
  disk: LogDisk,
  supports: LogStorageSupports = { durable: true },
): LogStorage {
  schema.checkArgument(schema.port("a disk", "load", "store"), "disk", disk);
  schema.checkArgument(schema.object({ durable: schema.flag }), "supports", supports);
  const lifecycle = new StoreLifecycle<LogContent>("the disk of the log");
  const waiting: LogChange[] = [];
  /** The scheduled call of `store` for the waiting changes. Undefined if no change is waiting. */
  let nextStore: Promise<void> | undefined;
  /**
   * The end of the chain of `store` calls. After a failure it stays rejected, which stops the
   * chain.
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
  // The content changes before the first `await`, so calls take effect in call order.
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
