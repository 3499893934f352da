// The offline commands never report the directory of an unknown storage as empty.

import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { run } from "../support/run.ts";

describe.each([
  ["raft-log.journal", 'contains the storage "journal"'],
  ["000001.ldb", "contains files of no known storage"],
])("a directory with %s", (file, message) => {
  test.each([
    "log verify ROOT/data",
    "log show ROOT/data",
    "recover --data ROOT/data --into ROOT/new",
  ])("is rejected by %s", async (line) => {
    const root = mkdtempSync(join(tmpdir(), "quorate-unknown-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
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
