// Makes a log storage from two functions: one that loads the content and one that stores changes. The log is kept in memory
// too, which suits logs that snapshots keep short.

import {
  changeLog,
  emptyLog,
  type LogChange,
  type LogContent,
  readLog,
  storedStateOf,
} from "./log-content.ts";
import type { LogStorage, LogStorageSupports } from "../log-storage.ts";
import * as shape from "../internal/shape.ts";
import { StoreLifecycle } from "./store-lifecycle.ts";

/** The disk behind a log storage. Errors of `store`, and those of `load` without a `QUORATE_…` code, become `QUORATE_STORAGE_FAILED`. */
export type LogDisk = {
  /** Returns everything that was stored; undefined for a new store. Rejects with `QUORATE_LOG_CORRUPT` if it is damaged. */
  load(): Promise<LogContent | undefined>;
  /**
   * Stores changes, all or none of them, and resolves when they are durable. `content` is the whole content after the changes;
   * read it before the first `await`, because later calls change it. Never called again before it has resolved, nor after it
   * has rejected.
   */
  store(changes: readonly LogChange[], content: LogContent): Promise<void>;
  /** Releases everything, also after `load` has failed. */
  close?(): Promise<void>;
};

/** Makes a log storage that keeps the contract of `LogStorage` if the disk keeps that of `LogDisk`. Joins waiting writes. */
export function createLogStorage(
  disk: LogDisk,
  supports: LogStorageSupports = { durable: true },
): LogStorage {
  shape.checkArgument(shape.port("a disk", "load", "store"), "disk", disk);
  shape.checkArgument(shape.object({ durable: shape.flag }), "supports", supports);
  const lifecycle = new StoreLifecycle<LogContent>("the disk of the log");
  const waiting: LogChange[] = [];
  /** Stores the waiting changes. Undefined if there are none. */
  let nextStore: Promise<void> | undefined;
  /** Stays rejected after a failure, so that nothing is stored after it. */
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
  const change = async (one: LogChange): Promise<void> => {
    const content = lifecycle.use();
    changeLog(content, one);
    waiting.push(one);
    nextStore ??= lastStore = lastStore.then(() => storeWaiting(content));
    return nextStore;
  };

  return {
    supports,
    load: () => lifecycle.load(async () => (await disk.load()) ?? emptyLog()).then(storedStateOf),
    initialise: (identity) => change({ initialise: identity }),
    write: (write) => change({ write }),
    writeNotes: (notes) => change({ writeNotes: notes }),
    compact: (base) => change({ compact: base }),
    read: async (range) => readLog(lifecycle.use(), range),
    close: () =>
      (closing ??= lifecycle
        .close(() => lastStore.catch(() => undefined))
        .then(() => disk.close?.())),
  };
}
