// Runs the conformance suite of `SnapshotStore`. crash-conformance.e2e.test.ts adds the crashes.
// random-conformance.search.test.ts tries more samples.

import { snapshotStoreConformance } from "@quorate/conformance";
import { directoryFiles } from "@quorate/testkit/directory-files";
import { readOnlyDirectory, temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, test } from "vitest";
import { openSqliteSnapshotStore } from "../src/snapshots/snapshot-store.ts";
import { bundledPackage } from "./bundled-package.ts";

const { sqliteSnapshotStore } = await bundledPackage();

snapshotStoreConformance(
  { describe, test },
  {
    name: "sqliteSnapshotStore",
    newLocation: temporaryDirectory,
    open: (directory) => sqliteSnapshotStore({ directory }),
    flipsPerFile: 3,
    cannotKill: "kills.e2e.test.ts has these cases",
    files: directoryFiles,
    openOnSmallDisk: (directory) => openSqliteSnapshotStore({ directory }, 500),
    readOnlyLocation: readOnlyDirectory,
  },
);
