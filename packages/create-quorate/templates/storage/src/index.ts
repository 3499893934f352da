// A storage for Quorate: a log, and a snapshot store that lets the node shorten this log.

import { join } from "node:path";
import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { journalLogStorage } from "./log-storage.ts";
import { journalSnapshotStore } from "./snapshot-store.ts";

export { journalLogStorage, journalSnapshotStore };

/**
 * Returns both stores of one node, in one directory. Pass the result as the option `storage` of
 * `start`.
 */
export function journal(directory: string): {
  readonly storage: LogStorage;
  readonly snapshots: { readonly store: SnapshotStore };
} {
  return {
    storage: journalLogStorage(join(directory, "log")),
    snapshots: { store: journalSnapshotStore(join(directory, "snapshot")) },
  };
}
