// The conformance suite for log storages: the guarantees that Raft's safety depends on. If the setup provides faults, it also
// tests crashes, damaged files and full disks.

import { declareSuite, type TestFramework } from "./harness.ts";
import { declareCompactLaws } from "./storage-compact.ts";
import { declareHazardLaws } from "./storage-hazards.ts";
import { declareHistoryLaws } from "./storage-history.ts";
import { declareLifecycleLaws } from "./storage-lifecycle.ts";
import { declareReadLaws } from "./storage-read.ts";
import type { StorageConformance } from "./storage-session.ts";
import { declareWriteLaws } from "./storage-write.ts";

/**
 * Declares the tests that every `LogStorage` must pass.
 *
 * @example
 * storageConformance({ describe, test }, {
 *   name: "my storage",
 *   newLocation: () => mkdtemp(join(tmpdir(), "my-storage-")),
 *   open: (directory) => myLogStorage({ directory }),
 *   supports: { durable: true },
 * });
 */
export function storageConformance<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  declareSuite(framework, { port: "log storage", options }, () => {
    framework.describe("identity and lifetime", () => declareLifecycleLaws(framework, options));
    framework.describe("writes", () => declareWriteLaws(framework, options));
    framework.describe("reads", () => declareReadLaws(framework, options));
    framework.describe("compaction", () => declareCompactLaws(framework, options));
    framework.describe("hazards", () => declareHazardLaws(framework, options));
    framework.describe("histories", () => declareHistoryLaws(framework, options));
  });
}
