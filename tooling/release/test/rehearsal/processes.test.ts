// A program that fails, does not end or does not exist makes its check fail.
import { tmpdir } from "node:os";
import { run, start } from "@quorate/testkit/processes";
import { expect, test } from "vitest";
import { check, counts, forAll } from "../../src/rehearsal/checks.ts";
import { compileProblems } from "../../src/rehearsal/install.ts";

const cwd = tmpdir();

test("a program that fails is shown with its output", async () => {
  await expect(run(["sh", "-c", "echo broken >&2; exit 3"], { cwd })).rejects.toThrow(
    "exit code 3\nbroken",
  );
});

test("a program that does not end is killed at its deadline", async () => {
  await expect(run(["tail", "-f", "/dev/null"], { cwd, deadlineMs: 50 })).rejects.toThrow(
    "timing out (50 ms)",
  );
});

test("a program that does not exist fails", async () => {
  await expect(run(["./no-such-program"], { cwd })).rejects.toThrow("ENOENT");
});

test("a server that ends before it is ready fails", async () => {
  await expect(start(["echo", "no port"], { cwd }).printed("ready")).rejects.toThrow("no port");
});

test("one failed item fails the check, and so does an empty list", async () => {
  await check("fails on purpose", () =>
    forAll(["true", "false", "true"], (program) => run([program], { cwd })),
  );
  await check("is empty on purpose", () => forAll([], async () => {}));
  expect(counts).toEqual({ passed: 0, failed: 2 });
});

test.each([
  ["src/examples/core.ts(1,2): error TS1: no.", 1],
  ["node_modules/@quorate/node/dist/a.d.ts(1,2): error TS2: no.", 1],
  ["node_modules/other/a.d.ts(1,2): error TS2: no.", 0],
  ["not found", 1],
])("the compiler's output %j counts as %i problems", (output, count) => {
  expect(compileProblems({ exitCode: 2, output })).toHaveLength(count);
});
