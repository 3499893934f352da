// The helper shell that guards the program of `quorate lock` in a terminal.

import childProcess from "node:child_process";
import { syncBuiltinESMExports } from "node:module";
import { expect, onTestFinished, test, vi } from "vitest";
import { terminalGuard } from "../../src/lock/terminal-group.ts";

test("a helper shell that ends before it is ready is an error", async () => {
  const silent = childProcess.spawn(process.execPath, ["-e", ""]);
  const spawn = vi.spyOn(childProcess, "spawn").mockReturnValue(silent);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spawn.mockRestore();
    syncBuiltinESMExports();
  });
  const guard = terminalGuard({ token: 1, ttlMs: 1000 });
  await expect(guard).rejects.toThrow("the program wasn't started");
});
