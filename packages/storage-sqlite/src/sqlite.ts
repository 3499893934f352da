// `sqlite(directory)` opens the log and the snapshots of one node in one directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { sqliteLogStorage } from "./log/log-storage.ts";
import { sqliteSnapshotStore } from "./snapshots/snapshot-store.ts";

/**
 * Returns the log storage and the snapshot store of one node. They share a directory, which is
 * created if it does not exist.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `directory` is empty or not a string.
 * @example
 * await start({ state, storage: sqlite("./data") });
 */
export function sqlite(directory: string): {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
} {
  return {
    storage: sqliteLogStorage({ directory }),
    snapshots: { store: sqliteSnapshotStore({ directory }) },
  };
}
