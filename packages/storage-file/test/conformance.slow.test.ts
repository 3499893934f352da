// Runs the conformance suites of both stores. The segments are small, so that a log spans many.

import { snapshotStoreConformance, logStorageConformance } from "@quorate/conformance";
import { directoryFiles } from "@quorate/testkit/directory-files";
import { readOnlyDirectory, temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, test } from "vitest";
import { fileLogStorage, fileSnapshotStore } from "../src/index.ts";

logStorageConformance(
  { describe, test },
  {
    name: "fileLogStorage",
    newLocation: temporaryDirectory,
    open: (directory) => fileLogStorage({ directory, segmentBytes: 64 * 1024 }),
    supports: { durable: true, reservesSpace: true },
    cannotKill: "kills.e2e.test.ts has these cases",
    files: directoryFiles,
    readOnlyLocation: readOnlyDirectory,
  },
);

snapshotStoreConformance(
  { describe, test },
  {
    name: "fileSnapshotStore",
    newLocation: temporaryDirectory,
    open: (directory) => fileSnapshotStore({ directory }),
    cannotKill: "kills.e2e.test.ts has these cases",
    files: directoryFiles,
    readOnlyLocation: readOnlyDirectory,
  },
);
