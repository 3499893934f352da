// Runs the conformance suite of `LogStorage`. crash-conformance.e2e.test.ts adds the crashes.
// random-conformance.search.test.ts tries more samples.

import { logStorageConformance } from "@quorate/conformance";
import { directoryFiles } from "@quorate/testkit/directory-files";
import { readOnlyDirectory, temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, test } from "vitest";
import { openSqliteLogStorage } from "../src/log/log-storage.ts";
import { bundledPackage } from "./bundled-package.ts";

const { sqliteLogStorage } = await bundledPackage();

logStorageConformance(
  { describe, test },
  {
    name: "sqliteLogStorage",
    newLocation: temporaryDirectory,
    open: (directory) => sqliteLogStorage({ directory }),
    supports: { durable: true, reservesSpace: false },
    runs: 1,
    flipsPerFile: 3,
    cannotKill: "kills.e2e.test.ts has these cases",
    files: directoryFiles,
    openOnSmallDisk: (directory) => openSqliteLogStorage({ directory }, 500),
    readOnlyLocation: readOnlyDirectory,
  },
);
