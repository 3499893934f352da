// `sqlite(directory)` sets up a node's log and snapshots in a single directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { sqliteLogStorage, type SqliteLogStorageOptions } from "./log/log-storage.ts";
import { sqliteSnapshotStore } from "./snapshots/snapshot-store.ts";

/**
 * Returns a log storage and a snapshot store for one node. Both use `directory`, which is created
 * if it doesn't exist. Takes the same options as `sqliteLogStorage`.
 *
 * @category Start here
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
