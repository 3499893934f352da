// The file storage under Node for Windows, which Wine runs. Wine imitates the rules for sharing
// files, but it is not Windows: it has neither NTFS nor a virus scanner.

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { startWindowsNode } from "@quorate/testkit/windows-node";
import { build } from "rolldown";
import { afterAll, expect, test } from "vitest";

const windows = await startWindowsNode();
afterAll(() => windows[Symbol.dispose]());

/** Makes one file of a program, because Wine hides the symbolic links of a workspace from Node. */
async function bundle(input: string, folder: string, name: string): Promise<void> {
  await build({
    input,
    cwd: import.meta.dirname,
    platform: "node",
    resolve: {
      alias: { quorate: join(import.meta.dirname, "../src/index.ts") },
      conditionNames: ["quorate-source", "node", "import", "default"],
    },
    // This has to match the version of Node.js that Wine can run.
    transform: { target: "node22" },
    output: { file: join(folder, name), codeSplitting: false },
  });
}

/** Returns a folder in which `app.mjs` is the example of an own state. */
async function exampleProject(): Promise<string> {
  const program = readFileSync(new URL("../../../examples/own-state.ts", import.meta.url), "utf8");
  const folder = temporaryDirectory();
  writeFileSync(join(folder, "app.ts"), program);
  await bundle(join(folder, "app.ts"), folder, "app.mjs");
  return folder;
}

test("the example of an own state keeps its data over a restart", async () => {
  const folder = await exampleProject();
  expect((await windows.run(["-p", "process.platform"], folder)).output).toBe("win32\n");

  expect(await windows.run(["app.mjs"], folder)).toEqual({ exitCode: 0, output: "1\n1\n" });
  expect(await windows.run(["app.mjs"], folder)).toEqual({ exitCode: 0, output: "2\n2\n" });
});

test("a second process is rejected, and starts from the snapshot after a kill", async () => {
  const folder = await exampleProject();
  const filesWith = (part: RegExp) =>
    readdirSync(join(folder, "data")).filter((name) => part.test(name));
  await bundle("./windows/holder.ts", folder, "holder.mjs");
  const holder = windows.run(["holder.mjs"], folder);
  await expect.poll(() => existsSync(join(folder, "holder.pid"))).toBe(true);
  const pid = readFileSync(join(folder, "holder.pid"), "utf8");

  const second = await windows.run(["app.mjs"], folder);
  expect(second.output).toContain("QUORATE_DATA_LOCKED");
  expect(second.output).toContain(`is in use by process ${pid}.`);

  await windows.run(["-e", `process.kill(${pid}, 'SIGKILL')`], folder);
  await holder;
  expect(filesWith(/lock/)).toHaveLength(2);
  expect(filesWith(/^snapshot-\d/)).toHaveLength(1);

  expect(await windows.run(["app.mjs"], folder)).toEqual({ exitCode: 0, output: "21\n21\n" });
  expect(filesWith(/lock/)).toEqual([]);
});

test("the log and the snapshots pass their conformance suites", async () => {
  const folder = temporaryDirectory();
  await bundle("./windows/conformance.ts", folder, "suites.mjs");

  const { exitCode, output } = await windows.run(["--test-reporter=tap", "suites.mjs"], folder);

  expect(output).toMatch(/^# pass [1-9]\d+\n# fail 0$/m);
  expect(exitCode).toBe(0);
});
