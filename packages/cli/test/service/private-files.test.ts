// Which permissions a node removes from existing files.

import { chmodSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { makeStoreFilesPrivate } from "../../src/service/private-files.ts";

test("files of the store become private, other files and the directory stay as they are", async () => {
  const directory = temporaryDirectory();
  chmodSync(directory, 0o755);
  for (const name of ["raft-log.file", "raft-log.sqlite-wal", "notes.txt"]) {
    writeFileSync(join(directory, name), "");
    chmodSync(join(directory, name), 0o644);
  }
  expect(await makeStoreFilesPrivate(directory)).toEqual(["raft-log.file", "raft-log.sqlite-wal"]);
  expect(await makeStoreFilesPrivate(directory)).toEqual([]);
  const modes = ["raft-log.file", "notes.txt", "."].map(
    (name) => statSync(join(directory, name)).mode & 0o777,
  );
  expect(modes).toEqual([0o600, 0o644, 0o755]);
});

test("a missing directory is not an error, because the store creates it", async () => {
  expect(await makeStoreFilesPrivate("/nowhere/at/all")).toEqual([]);
});
