// A test run prints one line for each step, and the output of only those steps that failed.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Progress } from "../src/progress.ts";
import { failure, nothing } from "../src/report.ts";

function setUp() {
  const folder = mkdtempSync(join(tmpdir(), "quorate-progress-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const lines: string[] = [];
  return { lines, progress: new Progress(folder, (line) => lines.push(line)) };
}

function printAndExit(text: string, code: number) {
  const script = `console.error("${text}"); process.exit(${code})`;
  return { program: process.execPath, args: ["--eval", script] };
}

test("the output of a failed step follows the lines of all steps", async () => {
  const { lines, progress } = setUp();
  await progress.run({ title: "lint", command: printAndExit("a violation", 1) });
  await progress.run({ title: "format", command: printAndExit("all is well", 0) });
  progress.close();
  expect(lines).toEqual([
    expect.stringMatching(/^✗ lint +\d+ s$/),
    expect.stringMatching(/^✓ format +\d+ s$/),
    "\n── lint",
    "a violation",
  ]);
});

test("of a failed run of vitest, only the failures are printed", async () => {
  const { lines, progress } = setUp();
  const output = ["✓ a green file", "⎯⎯⎯ Failed Tests 1 ⎯⎯⎯", "FAIL a red test"].join("\\n");
  await progress.run({ title: "core", command: printAndExit(output, 1) });
  progress.close();
  expect(lines.at(-1)).toMatch(
    /^The whole output is in .*core\.log\.\n⎯⎯⎯ Failed.*\nFAIL a red test$/,
  );
});

test("a command that crashes after a green report fails, and its tests still count", async () => {
  const { progress } = setUp();
  const readResult = () => ({ ...nothing, passed: 3 });
  const result = await progress.run({ title: "core", command: printAndExit("", 7), readResult });
  progress.close();
  expect(result).toMatchObject({ passed: 3, failed: 1, problems: ["core ended with exit code 7"] });
});

test("a red report fails its step even if the command succeeds", async () => {
  const { lines, progress } = setUp();
  const readResult = () => failure("ran no test");
  await progress.run({ title: "core", command: printAndExit("no files", 0), readResult });
  progress.close();
  expect(lines).toEqual([expect.stringMatching(/^✗ core /), "\n── core", "no files"]);
});
