// A program's output, exit code and memory are reported.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { execute, peakMemory } from "../src/processes.ts";

test("the output and the exit code are kept", async () => {
  const ended = await execute({
    program: "sh",
    args: ["-c", "echo out; echo problem >&2; exit 3"],
    cwd: ".",
  });
  expect(ended).toMatchObject({ exitCode: 3, stdout: "out\n", stderr: "problem\n" });
});

test("a program that does not exist has no exit code, and the reason is its output", async () => {
  const ended = await execute({ program: "no-such-program", args: [], cwd: "." });
  expect(ended).toMatchObject({ exitCode: undefined, stderr: expect.stringContaining("ENOENT") });
});

test.runIf(existsSync("/proc/self/status"))(
  "the memory of started processes is counted separately",
  async () => {
    const child = spawn("cat", { stdio: ["pipe", "pipe", "ignore"] });
    onTestFinished(() => void child.kill());
    child.stdin.write("ready");
    await once(child.stdout, "data");
    const { ownBytes, startedBytes } = peakMemory(process.pid);
    expect(ownBytes).toBeGreaterThan(2 ** 20);
    expect(startedBytes).toBeGreaterThanOrEqual(peakMemory(child.pid).ownBytes);
    expect(peakMemory(child.pid)).toEqual({ ownBytes: expect.any(Number), startedBytes: 0 });
    expect(peakMemory(child.pid).ownBytes).toBeGreaterThan(0);
  },
);
