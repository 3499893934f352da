// Hangs while waiting for a child process. The child stays connected to PORT for as long as it's
// alive.
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const progress = new URL("../../../src/time-limit/progress.ts", import.meta.url);
const program = `
  import { connect } from "node:net";
  import { reportSeed, setTimeLimit } from "${progress.href}";
  connect(process.env.PORT, "127.0.0.1", () => {
    reportSeed(17);
    setTimeLimit(1);
  });`;

test("waits for a child", () => {
  const { status } = spawnSync(process.execPath, ["--input-type=module", "--eval", program]);
  expect(status).toBe(0);
});
