// The helpers that the tests of other packages use. This entry point is not published.

export { openFileSnapshotStore } from "../src/snapshots/file-snapshot-store.ts";
export { TestDisk } from "./test-disk.ts";
