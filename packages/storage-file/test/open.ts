// Opens the stores for the conformance suites, which import this module in child processes too.

import type { LogStorage, SnapshotStore } from "@quorate/contracts";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";

export const module: string = import.meta.url;

export function openLog(directory: string): LogStorage {
  return fileLogStorage({ directory, segmentBytes: 64 * 1024 });
}

export function openSnapshots(directory: string): SnapshotStore {
  return fileSnapshotStore({ directory });
}
