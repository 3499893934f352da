// The helpers that the tests of other packages use. This entry point is not published.

export { expectEverywhere, hold, runUntil, sleep } from "./steps.ts";
export { type MemberOptions, VirtualCluster } from "./virtual-cluster.ts";
export { blockWrites } from "./blocked-writes.ts";
export { corruptSecondPage, tearCheckpoint } from "./corrupted-files.ts";
export { state } from "./notes.ts";
