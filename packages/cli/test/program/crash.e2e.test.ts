// The exit code of a process that ends with an uncaught exception, here an error of its stdout.

import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const program = fileURLToPath(new URL("../support/crashing-cli.ts", import.meta.url));

test.each([
  { moment: "before any write", flags: [], exitCode: 1 },
  { moment: "after a write", flags: ["--write"], exitCode: 4 },
])("a crash $moment ends with $exitCode", { timeout: 30_000 }, ({ flags, exitCode }) => {
  const options = { encoding: "utf8", timeout: 25_000 } as const;
  const argv = [program, "act", ...flags];
  const { status, stderr } = spawnSync(process.execPath, argv, options);
  expect(stderr).toContain("the disk is full");
  expect(status).toBe(exitCode);
});
