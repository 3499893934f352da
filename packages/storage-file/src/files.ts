// `files(directory)` sets up a node's log and snapshots in a single directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { fileLogStorage } from "./log/file-log-storage.ts";
import type { FileLogStorageOptions } from "./options.ts";
import { fileSnapshotStore } from "./snapshots/file-snapshot-store.ts";

/** Values for a node's `storage` and `snapshots` options. */
export type Files = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/**
 * Returns a log storage and a snapshot store for one node. Both use `directory`, which is created
 * if it doesn't exist. Takes the same options as `fileLogStorage`.
 *
 * @category Start here
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `directory` or an option is invalid.
 * @example
 * await RaftNode.start({ storage: files("./data"), … });
 */
export function files(
  directory: string,
  options: Omit<FileLogStorageOptions, "directory"> = {},
): Files {
  return {
    storage: fileLogStorage({ ...options, directory }),
    snapshots: { store: fileSnapshotStore({ directory }) },
  };
}
