// Runs the cases of the conformance suites that kill a child process, or make its disk fail.

import { logStorageConformance, snapshotStoreConformance } from "@quorate/conformance";
import { onlyChildProcesses } from "@quorate/testkit/conformance";
import { directoryFiles } from "@quorate/testkit/directory-files";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { module, openLog, openSnapshots } from "./open.ts";

logStorageConformance(onlyChildProcesses, {
  name: "sqliteLogStorage",
  newLocation: temporaryDirectory,
  open: openLog,
  module,
  files: directoryFiles,
  flipsPerFile: 20,
  supports: { durable: true, reservesSpace: false },
});

snapshotStoreConformance(onlyChildProcesses, {
  name: "sqliteSnapshotStore",
  newLocation: temporaryDirectory,
  open: openSnapshots,
  module,
});
