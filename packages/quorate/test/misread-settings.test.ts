// `start` refuses paths and files that it would otherwise misread.

import { readdirSync, writeFileSync } from "node:fs";
import { directoryArchive } from "@quorate/archive-directory";
import { files } from "@quorate/storage-file";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { locks, start } from "../src/index.ts";

const startWith = (options: object) => start({ state: { locks: locks.state }, ...options });

beforeEach(() => {
  const before = process.cwd();
  process.chdir(temporaryDirectory());
  return () => process.chdir(before);
});
afterEach(() => vi.unstubAllEnvs());

test.each([
  ["data\r", "carriage return"],
  ['"data"', "quote"],
  ["'data'", "quote"],
  ["data ", "whitespace"],
  ["~/data", '"~'],
  ["$HOME/data", "a variable"],
  ["data/$(POD_NAME)", "a variable"],
  ["data-${HOSTNAME}/raft", "a variable"],
  ["%APPDATA%/data", "a variable"],
])("the path %j is refused before anything is created", async (path, cause) => {
  await expect(startWith({ data: path })).rejects.toThrow(cause);
  await expect(startWith({ archive: path, archiveKey: "none" })).rejects.toThrow(cause);
  await expect(startWith({ archive: "backups", archiveKeyFile: path })).rejects.toThrow(cause);
  expect(() => files(path)).toThrow(cause);
  expect(() => directoryArchive(path)).toThrow(cause);
  vi.stubEnv("QUORATE_DATA", path);
  await expect(startWith({})).rejects.toThrow("QUORATE_DATA");
  expect(readdirSync(".")).toEqual([]);
});

test.each([
  ["\uFEFFQUORATE_ARCHIVE", "backups", "mark hides the environment variable QUORATE_ARCHIVE"],
  ["QUORATE_DATA", "donn\uFFFDes", "QUORATE_DATA isn't UTF-8"],
  ["\uFFFD\uFFFDQ", "", "a file that isn't UTF-8"],
])("the variable %j from a badly encoded env file is refused", async (name, value, message) => {
  vi.stubEnv(name, value);
  await expect(startWith({})).rejects.toThrow(message);
});

test("an archive key file in UTF-16 is refused", async () => {
  writeFileSync("key", "\uFEFFnone", "utf16le");
  const starting = startWith({ archive: "backups", archiveKeyFile: "key" });
  await expect(starting).rejects.toThrow("`archiveKeyFile` isn't UTF-8");
});
