// Implements the port `SnapshotStore` with SQLite. This is the main thread's side, and
// snapshot-engine.ts is the worker's side. Snapshots have their own database and worker, so the log
// never waits for a snapshot's transaction.

import { randomUUID } from "node:crypto";
import { join, resolve } from "node:path";
import type { SnapshotStore } from "@quorate/contracts";
import {
  check,
  createSnapshotStore,
  portable,
  schema,
  type SnapshotDisk,
} from "@quorate/contracts/adapter-kit";
import { blockBytes, snapshotDatabase } from "../database/formats.ts";
import type { InstalledSnapshot, SnapshotEngine } from "./snapshot-engine.ts";
import { WorkerLink } from "../worker-link.ts";

export type SqliteSnapshotStoreOptions = {
  /**
   * The directory of the database, created if it does not exist. Each node needs its own
   * directory. It may be the directory of the node's log.
   */
  readonly directory: string;
};

/**
 * Returns a durable snapshot store in a SQLite database, for one node. `load` creates and locks
 * the database.
 *
 * A snapshot whose `commit` has resolved survives a crash of the process and a loss of power,
 * provided that the disk keeps the data that it has reported as synced.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `directory` is empty or not a string.
 */
export function sqliteSnapshotStore(options: SqliteSnapshotStoreOptions): SnapshotStore {
  const origin = {
    meta: import.meta,
    file: "snapshot-store",
    export: "sqliteSnapshotStore",
    options,
  };
  return portable(openSqliteSnapshotStore(options), origin);
}

/** Like `sqliteSnapshotStore`, with a maximum number of database pages, to simulate a full disk. */
export function openSqliteSnapshotStore(
  options: SqliteSnapshotStoreOptions,
  maxPages?: number,
): SnapshotStore {
  const hint = "Correct this option of the store.";
  check(schema.exactObject<SqliteSnapshotStoreOptions>({ directory: schema.text }), {
    name: "",
    value: options,
    hint,
  });
  const directory = resolve(options.directory);
  const file = join(directory, snapshotDatabase.fileName);
  return createSnapshotStore(file, () =>
    loadDisk(new WorkerLink({ engine: "snapshots", directory, file, maxPages })),
  );
}

/**
 * A snapshot with a reference count. Each reader is a user, and the store is a user of the latest
 * snapshot. The blocks are deleted when the count reaches zero.
 */
type UsedSnapshot = { readonly snapshot: InstalledSnapshot; users: number };

async function loadDisk(link: WorkerLink<SnapshotEngine>): Promise<SnapshotDisk> {
  const found = await link.load();
  let latest: UsedSnapshot | undefined = found && { snapshot: found, users: 1 };
  let lastNumber = found?.key.number ?? 0;
  /**
   * The error of the first failed change. No change follows it, not even a deletion: a failed
   * `install` may have reached the disk, and deleting its blocks would destroy the latest snapshot.
   */
  let failure: unknown;
  const change: typeof link.call = async (method, parameters) => {
    if (failure !== undefined) throw failure;
    return link.call(method, parameters).catch((error: unknown) => {
      failure ??= error;
      throw error;
    });
  };
  /**
   * Drops one user. If the deletion fails, the next change reports the error, and the next `load`
   * deletes the blocks.
   */
  const release = (used: UsedSnapshot): void => {
    used.users -= 1;
    if (used.users === 0) change("forget", [used.snapshot.key]).catch(() => undefined);
  };
  return {
    found: found?.stored,
    blockBytes,
    async begin() {
      lastNumber += 1;
      const key = { number: lastNumber, id: randomUUID() };
      return {
        append: (data, blockNumber) => change("append", [key, blockNumber, data]),
        async install(stored) {
          await change("install", [{ key, stored }]);
          if (latest !== undefined) release(latest);
          latest = { snapshot: { key, stored }, users: 1 };
        },
        discard: () => change("forget", [key]),
      };
    },
    async open() {
      const used = latest;
      if (used === undefined) return undefined;
      used.users += 1;
      return {
        snapshot: used.snapshot.stored,
        read: (offsetBytes, lengthBytes) =>
          link.call("read", [used.snapshot.key, { offsetBytes, lengthBytes }]),
        close: async () => release(used),
      };
    },
    findLostFile: () => link.files.findLost(),
    close: () => link.close(),
  };
}
