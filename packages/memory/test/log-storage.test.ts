// Runs the conformance suite on the log storage in memory.

import {
  callStorage,
  logStorageConformance,
  type StorageCall,
  type StorageCrash,
} from "@quorate/conformance";
import { describe, test } from "vitest";
import { type MemoryDisk, memoryDisk, memoryLogStorage } from "../src/index.ts";

logStorageConformance(
  { describe, test },
  {
    name: "memoryLogStorage",
    newLocation: () => memoryDisk(),
    open: (disk) => memoryLogStorage(disk),
    supports: { durable: false },
    crashes: crashesOf,
  },
);

/**
 * Each call is one atomic operation, so a crash leaves the disk as it was before or after a call.
 */
async function* crashesOf(calls: readonly StorageCall[]): AsyncGenerator<StorageCrash<MemoryDisk>> {
  const disk = memoryDisk();
  const storage = memoryLogStorage(disk);
  for (const [position, call] of calls.entries()) {
    yield {
      location: structuredClone(disk),
      acknowledged: position,
      begun: position,
      moment: "before a call",
    };
    await callStorage(storage, call);
  }
  yield { location: disk, acknowledged: calls.length, begun: calls.length, moment: "at the end" };
}
