// Inspection of a directory, for the command line, and file operations, for `@quorate/sqlite`.
// These functions do not check their arguments, and follow semantic versioning.

export { DatabaseFolder } from "./database-folder.ts";
export { createFile, nodeFileSystem, numbersIn, readBytes, readFile } from "./disk/file-system.ts";
export type { FileSystem, OpenFile, OpenMode } from "./disk/file-system.ts";
export { inspectFileLog, inspectFileSnapshots } from "./inspect.ts";
export type {
  Corruption,
  LogReport,
  ReportedEntry,
  SegmentReport,
  SnapshotReport,
} from "./inspect.ts";
export { checkNoWalIsMissing } from "./missing-wal.ts";
