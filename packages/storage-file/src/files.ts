// `files(directory)` opens the log and the snapshots of one node in one directory.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { fileLogStorage } from "./log/file-log-storage.ts";
import { fileSnapshotStore } from "./snapshots/file-snapshot-store.ts";

/** The options `storage` and `snapshots` of a node. */
export type Files = {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
};

/**
 * Returns the log storage and the snapshot store of one node. They share a directory, which is
 * created if it does not exist.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if `directory` is empty or not a string.
 * @example
 * await RaftNode.start({ storage: files("./data"), … });
 */
export function files(directory: string): Files {
  return {
    storage: fileLogStorage({ directory }),
    snapshots: { store: fileSnapshotStore({ directory }) },
  };
}
