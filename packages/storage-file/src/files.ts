// `files(directory)` opens the log and the snapshots of one node in one directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { fileLogStorage } from "./log/file-log-storage.ts";
import type { FileLogStorageOptions } from "./options.ts";
import { fileSnapshotStore } from "./snapshots/file-snapshot-store.ts";

/** The options `storage` and `snapshots` of a node. */
export type Files = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/**
 * Returns the log storage and the snapshot store of one node. They share a directory, which is
 * created if it does not exist. `options` are those of `fileLogStorage`.
 *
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
