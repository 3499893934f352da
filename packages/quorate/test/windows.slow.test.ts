// Checks the file storage with real processes, without relying on Unix signals or tools. These are
// the only storage tests that CI also runs on Windows.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { fileLogStorage } from "@quorate/storage-file";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";

const example = "../../../examples/own-state.ts";
const argumentsFor = (file: string) => [
  "--conditions=quorate-source",
  "--test-reporter=tap",
  join(import.meta.dirname, file),
];

async function outputOf(file: string, cwd: string): Promise<string> {
  const { stdout } = await promisify(execFile)(process.execPath, argumentsFor(file), { cwd });
  return stdout;
}

test("the tables example keeps its data across a restart", async () => {
  const folder = temporaryDirectory();

  expect(await outputOf(example, folder)).toBe("1\n1\n");
  expect(await outputOf(example, folder)).toBe("2\n2\n");
});

test("a second process is rejected, and starts from the snapshot after a kill", async () => {
  const cwd = temporaryDirectory();
  const filesWith = (part: RegExp) =>
    readdirSync(join(cwd, "data")).filter((name) => part.test(name));
  const holder = spawn(process.execPath, argumentsFor("windows/holder.ts"), { cwd });
  onTestFinished(() => void holder.kill("SIGKILL"));
  await once(holder.stdout, "data");

  await expect(fileLogStorage({ directory: join(cwd, "data") }).load()).rejects.toMatchObject({
    code: "QUORATE_DATA_LOCKED",
    message: expect.stringContaining(`is in use by process ${holder.pid}`),
  });

  holder.kill("SIGKILL");
  await once(holder, "exit");
  expect(filesWith(/lock/)).not.toEqual([]);
  expect(filesWith(/^snapshot-\d/)).toHaveLength(1);

  expect(await outputOf(example, cwd)).toBe("21\n21\n");
  expect(filesWith(/lock/)).toEqual([]);
});

test("the log and the snapshots pass their conformance suites", async () => {
  const output = await outputOf("windows/conformance.ts", temporaryDirectory());

  expect(output).toMatch(/^# pass [1-9]\d+\n# fail 0$/m);
});
