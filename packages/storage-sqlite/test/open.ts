// Opens the stores for the conformance suites, which import this module in child processes too.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { sqliteLogStorage, sqliteSnapshotStore } from "@quorate/storage-sqlite";

export const module: string = import.meta.url;

export function openLog(directory: string): LogStorage {
  return sqliteLogStorage({ directory });
}

export function openSnapshots(directory: string): SnapshotStore {
  return sqliteSnapshotStore({ directory });
}
