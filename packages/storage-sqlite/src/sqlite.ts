// `sqlite(directory)` opens the log and the snapshots of one node in one directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { sqliteLogStorage, type SqliteLogStorageOptions } from "./log/log-storage.ts";
import { sqliteSnapshotStore } from "./snapshots/snapshot-store.ts";

/**
 * Returns the log storage and the snapshot store of one node. They share a directory, which is
 * created if it does not exist. `options` are those of `sqliteLogStorage`.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `directory` or an option is invalid.
 * @example
 * await start({ state, storage: sqlite("./data") });
 */
export function sqlite(
  directory: string,
  options: Omit<SqliteLogStorageOptions, "directory"> = {},
): {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
} {
  return {
    storage: sqliteLogStorage({ ...options, directory }),
    snapshots: { store: sqliteSnapshotStore({ directory }) },
  };
}
