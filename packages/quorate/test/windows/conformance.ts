// A program that runs the conformance suites of the file storage with Node's own test runner.

import { mkdtempSync } from "node:fs";
import { describe, test } from "node:test";
import { logStorageConformance, snapshotStoreConformance } from "@quorate/conformance";
import { fileLogStorage, fileSnapshotStore } from "@quorate/storage-file";

const newLocation = (): string => mkdtempSync("store-");

logStorageConformance(
  { describe, test },
  {
    name: "fileLogStorage",
    newLocation,
    cannotKill: "the storage package's own tests cover kills",
    // Small segments let truncations and compactions delete files.
    open: (directory) => fileLogStorage({ directory, segmentBytes: 64 * 1024 }),
    supports: { durable: true, reservesSpace: true },
  },
);

snapshotStoreConformance(
  { describe, test },
  {
    name: "fileSnapshotStore",
    newLocation,
    cannotKill: "the storage package's own tests cover kills",
    open: (directory) => fileSnapshotStore({ directory }),
  },
);
