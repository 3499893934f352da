// Implements the snapshot store port with SQLite. Snapshots have a database of their own, so that writing one never delays
// log entries.

import { randomUUID } from "node:crypto";
import { join, resolve } from "node:path";
import { crc32 } from "node:zlib";
import type { SnapshotStore } from "@quorate/contracts";
import { createSnapshotStore, type SnapshotDisk } from "@quorate/contracts/adapter-kit";
import { check, shape } from "@quorate/contracts/internal";
import { blockBytes, snapshotDatabase } from "../database/formats.ts";
import type { InstalledSnapshot, SnapshotEngine } from "./snapshot-engine.ts";
import { WorkerLink } from "../worker-link.ts";

export type SqliteSnapshotStoreOptions = {
  /** Created if it does not exist. Each server needs its own; it may be the directory of the server's log. */
  readonly directory: string;
};

/**
 * Durable snapshot storage in a SQLite database, for one server. `load` creates and locks the database.
 *
 * A snapshot whose `commit` has resolved survives a crash of the process and a loss of power, provided that the disk keeps
 * data that it has confirmed.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if there is no directory.
 */
export function sqliteSnapshotStore(options: SqliteSnapshotStoreOptions): SnapshotStore {
  return openSqliteSnapshotStore(options);
}

/** Like `sqliteSnapshotStore`, with a maximum number of database pages, to simulate a full disk. */
export function openSqliteSnapshotStore(
  options: SqliteSnapshotStoreOptions,
  maxPages?: number,
): SnapshotStore {
  const hint = "Correct this option of the store.";
  check(shape.object<SqliteSnapshotStoreOptions>({ directory: shape.text }), {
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

/** The blocks of a snapshot are kept while it has users: its readers, and the store while it is the latest one. */
type UsedSnapshot = { readonly snapshot: InstalledSnapshot; users: number };

async function loadDisk(link: WorkerLink<SnapshotEngine>): Promise<SnapshotDisk> {
  const found = await link.load();
  let latest: UsedSnapshot | undefined = found && { snapshot: found, users: 1 };
  let lastNumber = found?.key.number ?? 0;
  /** The first failed change. Nothing is changed after it, not even to delete blocks. */
  let failure: unknown;
  const change: typeof link.call = async (method, parameters) => {
    if (failure !== undefined) throw failure;
    return link.call(method, parameters).catch((error: unknown) => {
      failure ??= error;
      throw error;
    });
  };
  /** If deleting fails, the next change reports it, and the next `load` deletes the blocks. */
  const release = (used: UsedSnapshot): void => {
    used.users -= 1;
    if (used.users === 0) change("forget", [used.snapshot.key]).catch(() => undefined);
  };
  return {
    found: found?.stored,
    blockBytes,
    crc32,
    async begin() {
      const key = { number: ++lastNumber, id: randomUUID() };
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
    close: () => link.close(),
  };
}
