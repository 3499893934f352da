// The databases in golden/ have format version 1, and must still load. If this test fails, the
// format has changed and needs a new version.

import { cpSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { sqliteLogStorage, sqliteSnapshotStore } from "../src/index.ts";
import { command, findIn } from "./logs.ts";

const configuration = { voters: ["n1", "n2"], learners: ["n3"] };
const identity = { clusterName: "golden", nodeId: "n1", incarnation: "i1" };
const content = new TextEncoder().encode("the state after entry 3; ".repeat(200));

/** Returns a copy of the golden databases, because opening a database may write to it. */
function goldenDirectory(): string {
  const directory = temporaryDirectory();
  const golden = join(import.meta.dirname, "golden");
  cpSync(join(golden, "log-v1.sqlite"), join(directory, "raft-log.sqlite"));
  cpSync(join(golden, "snapshots-v1.sqlite"), join(directory, "snapshots.sqlite"));
  return directory;
}

test("a log of version 1 loads with its known contents, and goes on", async () => {
  const storage = sqliteLogStorage({ directory: goldenDirectory() });
  expect(await findIn(storage)).toEqual({
    hardState: { term: 2 ** 40, votedFor: "n2" },
    base: { index: 3, term: 1 },
    entries: [
      { index: 4, term: 1, kind: "configuration", data: new TextEncoder().encode("n1,n2") },
      { index: 5, term: 2, kind: "empty", data: new Uint8Array(0) },
      command(6, 2 ** 40, 10_000),
    ],
  });
  await storage.write({ entries: [command(7, 2 ** 40)] });
  await storage.close();
});

test("an identity of version 1 is found", async () => {
  const storage = sqliteLogStorage({ directory: goldenDirectory() });
  expect((await storage.load()).identity).toEqual(identity);
  await storage.close();
});

test("a snapshot of version 1 loads with its known contents", async () => {
  const store = sqliteSnapshotStore({ directory: goldenDirectory() });
  expect(await store.load()).toMatchObject({
    clusterId: "0123456789abcdef",
    index: 3,
    term: 1,
    configuration,
    sizeBytes: content.length,
  });
  const reader = await store.openLatest();
  expect(await reader?.read(0, content.length)).toEqual(content);
  await store.close();
});
