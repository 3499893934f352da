// A directory that another log storage has written to.

import { readdirSync, writeFileSync } from "node:fs";
import promises from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { checkStorageKind } from "@quorate/contracts/adapter-kit";
import { rejectionOf } from "@quorate/testkit/rejection";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test, vi } from "vitest";
import { sqliteLogStorage } from "../src/index.ts";

test("the log of another storage is rejected, and nothing is written beside it", async () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "raft-log.other"), "{}");
  const storage = sqliteLogStorage({ directory });
  expect(await rejectionOf(storage.load())).toMatchObject({
    code: "QUORATE_STORAGE_MISMATCH",
    message: expect.stringContaining('written by the "other"'),
    hint: expect.stringContaining("directory aside"),
  });
  await storage.close();
  expect(readdirSync(directory)).toEqual(["raft-log.other"]);
});

test("other storages recognise a directory of this one by its database", async () => {
  const directory = temporaryDirectory();
  const storage = sqliteLogStorage({ directory });
  await storage.load();
  await storage.close();
  const names = readdirSync(directory);
  expect(() => checkStorageKind({ directory, names, kind: "other" })).toThrow(
    'written by the "sqlite"',
  );
});

test("nothing is written to a directory that can't be listed", async () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "raft-log.other"), "{}");
  const failure = Object.assign(new Error("I/O error"), { code: "EIO" });
  const readdir = vi.spyOn(promises, "readdir").mockRejectedValueOnce(failure);
  syncBuiltinESMExports();
  onTestFinished(() => {
    readdir.mockRestore();
    syncBuiltinESMExports();
  });
  const storage = sqliteLogStorage({ directory });
  expect(await rejectionOf(storage.load())).toMatchObject({ code: "QUORATE_STORAGE_FAILED" });
  await storage.close();
  expect(readdirSync(directory)).toEqual(["raft-log.other"]);
});
