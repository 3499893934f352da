// The short form: log and snapshots of one server in one directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { fileLogStorage } from "./log/file-log-storage.ts";
import { fileSnapshotStore } from "./snapshots/file-snapshot-store.ts";

/** Everything that a node stores. */
export type Files = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/**
 * Returns the log storage and the snapshot store of one server in a directory, which is made if it is missing.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if the directory has no name.
 * @example
 * await startNode({ ...files("./data"), … });
 */
export function files(directory: string): Files {
  return {
    storage: fileLogStorage({ directory }),
    snapshots: { store: fileSnapshotStore({ directory }) },
  };
}
