// `run` resolves with an exit code, however the program ends.
import { ChildProcess } from "node:child_process";
import { expect, test, vi } from "vitest";
import { run } from "../src/run.ts";

const node = process.execPath;

test.each([0, 3])("exit code %i is passed on", async (code) => {
  expect(await run({ program: node, args: ["--eval", `process.exit(${code})`] })).toBe(code);
});

test("a program that a signal ended has failed", async () => {
  expect(
    await run({
      program: node,
      args: ["--eval", 'process.kill(process.pid, "SIGKILL")'],
    }),
  ).toBe(1);
});

test("SIGTERM is passed on to the program", async () => {
  using kill = vi.spyOn(ChildProcess.prototype, "kill");
  const ended = run({ program: node, args: ["--eval", "setInterval(() => {}, 1000)"] });
  process.listeners("SIGTERM").at(-1)?.("SIGTERM");
  expect(await ended).toBe(1);
  expect(kill.mock.calls).toEqual([["SIGTERM"]]);
});

test("a program that cannot be started has failed", async () => {
  expect(await run({ program: "./no-such-program", args: [] })).toBe(1);
});
