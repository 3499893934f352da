// The archive in memory passes the conformance suite.

import { archiveConformance } from "@quorate/conformance";
import { describe, test } from "vitest";
import { memoryArchive } from "../src/index.ts";

archiveConformance(
  { describe, test },
  {
    name: "memoryArchive",
    newLocation: () => new Map<string, Uint8Array>(),
    open: memoryArchive,
    cannotKill: "it is not durable",
  },
);
