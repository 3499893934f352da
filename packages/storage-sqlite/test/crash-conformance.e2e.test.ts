// Runs the cases of the conformance suites that are about crashes. They need strace, and so Linux.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { serialize } from "node:v8";
import {
  logStorageConformance,
  snapshotStoreConformance,
  type StorageCrash,
  type TestFramework,
} from "@quorate/conformance";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, test } from "vitest";
import { sqliteLogStorage, sqliteSnapshotStore } from "../src/index.ts";
import { crashImages } from "./crash-images.ts";
import { traceScript } from "./system-calls.ts";

/** The suites try only every nth crash. This package's own test of crashes tries them all. */
const crashEvery = 80;

describe("sqliteLogStorage", () => {
  logStorageConformance(onlyCrashes(test), {
    name: "sqliteLogStorage",
    newLocation: temporaryDirectory,
    open: (directory) => sqliteLogStorage({ directory }),
    supports: { durable: true, reservesSpace: false },
    crashes: (calls) => crashesOf("calls-script.ts", calls),
  });
});

describe("sqliteSnapshotStore", () => {
  snapshotStoreConformance(onlyCrashes(test), {
    name: "sqliteSnapshotStore",
    newLocation: temporaryDirectory,
    open: (directory) => sqliteSnapshotStore({ directory }),
    crashes: (snapshots) => crashesOf("snapshots-script.ts", snapshots),
  });
});

/** Declares only the cases about crashes. If no title matches, vitest fails the empty suite. */
function onlyCrashes(declare: TestFramework["test"]): TestFramework {
  const declareIfCrash = (title: string, body: () => Promise<void> | void): void => {
    if (/power (is lost|failure)/.test(title)) declare(title, body);
  };
  return {
    describe: (_title, body) => body(),
    test: declareIfCrash,
  };
}

/** Runs a script under strace, and yields simulated crashes between its system calls. */
async function* crashesOf(script: string, steps: unknown): AsyncGenerator<StorageCrash<string>> {
  const place = temporaryDirectory();
  const file = join(place, "steps");
  writeFileSync(file, serialize(steps));
  const systemCalls = await traceScript(script, join(place, "store"), file);
  let count = 0;
  for (const { what: moment, files, acknowledged, begun } of crashImages(
    systemCalls,
    () => (count * 0.618) % 1,
  )) {
    count += 1;
    if (count % crashEvery !== 0) continue;
    const location = mkdtempSync(join(place, "crash-"));
    for (const [name, bytes] of files) writeFileSync(join(location, name), bytes);
    yield { location, acknowledged, begun, moment };
    rmSync(location, { recursive: true });
  }
}
