// Runs the random cases of the conformance suites with more samples than the fast tests. Each
// sample starts a thread.

import {
  logStorageConformance,
  snapshotStoreConformance,
  type TestFramework,
} from "@quorate/conformance";
import { moveSeed } from "@quorate/repo/seeds";
import { directoryFiles } from "@quorate/testkit/directory-files";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, test } from "vitest";
import { bundledPackage } from "./bundled-package.ts";

const { sqliteLogStorage, sqliteSnapshotStore } = await bundledPackage();
const common = { newLocation: temporaryDirectory, files: directoryFiles, flipsPerFile: 30 };

describe("sqliteLogStorage", () => {
  logStorageConformance(onlyRandom(test), {
    ...common,
    name: "sqliteLogStorage",
    open: (directory) => sqliteLogStorage({ directory }),
    supports: { durable: true, reservesSpace: false },
    seed: moveSeed(1),
    runs: 8,
  });
});

describe("sqliteSnapshotStore", () => {
  snapshotStoreConformance(onlyRandom(test), {
    ...common,
    name: "sqliteSnapshotStore",
    open: (directory) => sqliteSnapshotStore({ directory }),
  });
});

/** Declares only the random cases. If no title matches, vitest fails the empty suite. */
function onlyRandom(declare: TestFramework["test"]): TestFramework {
  const declareIfRandom = (title: string, body: () => Promise<void> | void): void => {
    if (/random sequences|^a flipped bit/.test(title)) declare(title, body);
  };
  return { describe: (_title, body) => body(), test: declareIfRandom };
}
