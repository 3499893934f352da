// Makes a log storage from two functions: one that loads the content and one that stores changes. The log is kept in memory
// too, which suits logs that snapshots keep short.

import { isQuorateError, messageOf, QuorateError } from "./errors.ts";
import { changeLog, emptyLog, type LogChange, type LogContent, readLog, storedStateOf } from "./log-content.ts";
import type { LogStorage, LogStorageSupports } from "./log-storage.ts";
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
  let content = emptyLog();
  const waiting: LogChange[] = [];
  /** Stores the waiting changes. Undefined if there are none. */
  let nextStore: Promise<void> | undefined;
  /** Stays rejected after a failure, so that nothing is stored after it. */
  let lastStore = Promise.resolve();
  let failure: QuorateError | undefined;
  let closing: Promise<void> | undefined;

  const checkUsable = (): void => {
    if (closing !== undefined)
      throw new QuorateError({ code: "QUORATE_CLOSED", message: "The log storage is closed." });
    if (failure !== undefined) throw failure;
  };
  const orFail = async <Result>(action: () => Promise<Result>): Promise<Result> => {
    try {
      return await action();
    } catch (cause) {
      const message = `The log storage failed: ${messageOf(cause)}.`;
      failure = isQuorateError(cause) ? cause : new QuorateError({ code: "QUORATE_STORAGE_FAILED", message, cause });
      throw failure;
    }
  };
  const storeWaiting = (): Promise<void> => {
    nextStore = undefined;
    return orFail(() => disk.store(waiting.splice(0), content));
  };
  // The content changes before the first `await`, so calls take effect in call order.
  const change = async (one: LogChange): Promise<void> => {
    checkUsable();
    changeLog(content, one);
    waiting.push(one);
    nextStore ??= lastStore = lastStore.then(storeWaiting);
    return nextStore;
  };

  return {
    supports,
    async load() {
      checkUsable();
      content = (await orFail(() => disk.load())) ?? emptyLog();
      return storedStateOf(content);
    },
    initialise: (identity) => change({ initialise: identity }),
    write: (write) => change({ write }),
    writeNotes: (notes) => change({ writeNotes: notes }),
    compact: (base) => change({ compact: base }),
    async read(range) {
      checkUsable();
      return readLog(content, range);
    },
    close: () => (closing ??= lastStore.catch(() => undefined).then(() => disk.close?.())),
  };
}
