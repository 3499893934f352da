// The offline commands never report the directory of an unknown storage as empty.

import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { run } from "../support/run.ts";

describe.each([
  ["raft-log.journal", 'data from the "journal" storage'],
  ["000001.ldb", "don't belong to any known storage"],
])("a directory with %s", (file, message) => {
  test.each([
    "log verify ROOT/data",
    "log show ROOT/data",
    "recover --data ROOT/data --into ROOT/new",
  ])("is rejected by %s", async (line) => {
    const root = temporaryDirectory();
    mkdirSync(join(root, "data"));
    writeFileSync(join(root, "data", file), "entries");
    const argv = line.split(" ").map((word) => word.replace("ROOT", root));
    expect(await run(argv, {})).toMatchObject({
      exitCode: 2,
      stderr: expect.stringContaining(message),
    });
    expect(readdirSync(root)).toEqual(["data"]);
  });
});
