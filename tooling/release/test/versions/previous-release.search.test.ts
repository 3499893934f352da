// The working tree and the previous release understand each other's messages.
import { join } from "node:path";
import { byDepth } from "@quorate/repo/depth";
import { previousRelease } from "@quorate/repo/previous-release";
import { moveSeed } from "@quorate/repo/seeds";
import { setTimeLimit } from "@quorate/repo/progress";
import { root } from "@quorate/repo/workspace";
import { run, start } from "@quorate/testkit/processes";
import { expect, test } from "vitest";

const seeds = byDepth({ normal: 25, deep: 300, deepest: 2000 });
const deadlineMs = seeds * 30_000;

test("`pnpm mix` with the previous release passes", async () => {
  // The seeds run in a child process, so the watchdog doesn't see them start.
  setTimeLimit(deadlineMs);
  const main = join(import.meta.dirname, "../../src/versions/main.ts");
  const args = [previousRelease(), `--first=${moveSeed(1)}`, `--seeds=${seeds}`, "--workers=1"];
  const command = [process.execPath, "--conditions=quorate-source", main, ...args] as const;
  const { exitCode, output } = await start(command, { deadlineMs }).ended;
  expect(exitCode, `it printed:\n${output}`).toBe(0);
  expect(output).toContain(`${seeds} seeds, every property held`);
});

test("no recorded message has been changed or removed since the previous release", async () => {
  const recordings = "packages/codec-*/test/golden*.txt";
  const args = ["--unified=0", "--no-color", "--no-renames", previousRelease(), "--", recordings];
  const output = await run(["git", "diff", ...args], { cwd: root });
  const removed = output.split("\n").filter((line) => /^-(?!--)/.test(line));
  expect(removed, "recordings are append-only, so restore these lines").toEqual([]);
});
