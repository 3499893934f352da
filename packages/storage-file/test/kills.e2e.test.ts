// Runs the cases of the conformance suites that kill a child process, or make its disk fail.

import { logStorageConformance, snapshotStoreConformance } from "@quorate/conformance";
import { onlyChildProcesses } from "@quorate/testkit/conformance";
import { directoryFiles } from "@quorate/testkit/directory-files";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { module, openLog, openSnapshots } from "./open.ts";

logStorageConformance(onlyChildProcesses, {
  name: "fileLogStorage",
  newLocation: temporaryDirectory,
  open: openLog,
  module,
  files: directoryFiles,
  supports: { durable: true, reservesSpace: true },
});

snapshotStoreConformance(onlyChildProcesses, {
  name: "fileSnapshotStore",
  newLocation: temporaryDirectory,
  open: openSnapshots,
  module,
});
