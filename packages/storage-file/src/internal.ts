// Inspection of a directory, for Quorate's command line. These functions do not check their
// arguments, and may change in any release.

export { inspectFileLog, inspectFileSnapshots } from "./inspect.ts";
export type {
  Damage,
  LogReport,
  ReportedEntry,
  SegmentReport,
  SnapshotReport,
  SnapshotsReport,
} from "./inspect.ts";
