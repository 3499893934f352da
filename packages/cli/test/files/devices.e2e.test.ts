// Output to devices. These tests need Linux, and the first needs root.

import { spawnSync } from "node:child_process";
import { existsSync, lstatSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { writeOutputFile } from "../../src/files/output-file.ts";

test("a device stays", async ({ skip }) => {
  const directory = temporaryDirectory();
  const device = join(directory, "null");
  if (spawnSync("mknod", [device, "c", "1", "3"]).status !== 0) {
    skip("only the system's administrator can make a device");
  }
  await writeOutputFile(device, ["content"], 0o600);
  expect(lstatSync(device).isCharacterDevice()).toBe(true);
});

test.runIf(existsSync("/dev/full"))("a failed write names its path", async () => {
  await expect(writeOutputFile("/dev/full", ["text"], 0o600)).rejects.toThrow("/dev/full");
});
