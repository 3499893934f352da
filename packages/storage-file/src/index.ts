// The public API of @quorate/storage-file.

export { fileLogStorage } from "./log/file-log-storage.ts";
export { fileSnapshotStore } from "./snapshots/file-snapshot-store.ts";
export type { FileSnapshotStoreOptions } from "./snapshots/file-snapshot-store.ts";
export { files } from "./files.ts";
export type { Files } from "./files.ts";
export type { FileLogEvent, FileLogStorageOptions } from "./options.ts";
export { inspectFileLog, inspectFileSnapshots } from "./inspect.ts";
export type {
  Corruption,
  LogInspection,
  LogReport,
  ReportedEntry,
  SegmentReport,
  SnapshotReport,
  SnapshotsReport,
} from "./inspect.ts";
