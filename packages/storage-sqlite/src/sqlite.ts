// The short form: log and snapshots of one server in one directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { sqliteLogStorage } from "./log/log-storage.ts";
import { sqliteSnapshotStore } from "./snapshots/snapshot-store.ts";

/**
 * Returns the log storage and the snapshot store of one server in a directory, which is made if it
 * is missing. Throws `QUORATE_OPTIONS_INVALID` if the directory has no name.
 *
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
