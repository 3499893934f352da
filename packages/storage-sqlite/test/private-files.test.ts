// A store holds all data of its cluster, so other users of the machine must not be able to read it.

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { sqliteLogStorage, sqliteSnapshotStore } from "../src/index.ts";
import { command } from "./logs.ts";

test("no other user can read the directory and the files that a store makes", async () => {
  const directory = join(temporaryDirectory(), "data");
  const storage = sqliteLogStorage({ directory, sealAfterMs: 60_000 });
  const snapshots = sqliteSnapshotStore({ directory });
  await storage.load();
  await storage.write({ entries: [command(1, 1)] });
  await snapshots.load();
  const names = readdirSync(directory);
  expect(names).toContain("raft-log.sqlite-wal");
  expect(
    [".", ...names].filter((name) => (statSync(join(directory, name)).mode & 0o077) !== 0),
  ).toEqual([]);
  await snapshots.close();
  await storage.close();
});
