// Runs the conformance suite on the snapshot store in memory.

import { snapshotStoreConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { memoryDisk, memorySnapshotStore } from "../src/index.ts";

snapshotStoreConformance(
  { describe, test },
  {
    name: "memorySnapshotStore",
    newLocation: () => memoryDisk(),
    open: (disk) => memorySnapshotStore(disk),
    isDurable: false,
  },
);
