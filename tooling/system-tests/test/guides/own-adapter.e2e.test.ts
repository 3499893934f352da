// Runs the program of the guide to adapters: the counter service on the storage of the template.

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test, vi } from "vitest";

const root = new URL("../../../../", import.meta.url);
const sources = {
  "@quorate/cli": "packages/cli/dist/index.js",
  "@quorate/counter/main": "apps/counter/dist/main.js",
  "./dist/src/index.js": "packages/create-quorate/templates/storage/src/index.ts",
};
const start = [
  "service.mjs start --id n1 --data data",
  "--members n1=127.0.0.1:1,127.0.0.1:2 --listen-peer 127.0.0.1:0 --listen-http 127.0.0.1:0",
].flatMap((words) => words.split(" "));
const patience = { timeout: 60_000 };

test("a generated storage keeps the counters of a killed service, and is recovered", async () => {
  const cwd = temporaryDirectory();
  writeFileSync(join(cwd, "service.mjs"), programOfGuide());
  expect(await countAndKill(cwd)).toMatchObject({ value: 1 });
  expect(await countAndKill(cwd)).toMatchObject({ value: 2 });
  const withFiles = spawnSync(process.execPath, start, { cwd, encoding: "utf8", ...patience });
  expect(withFiles.stderr).toContain('"journal" storage, not "file"');

  const recover = "service.mjs recover --into new --id n1 --yes";
  const recovered = spawnSync(process.execPath, recover.split(" "), { cwd, ...patience });
  expect(String(recovered.stdout)).toContain('with storage type "journal"');
  renameSync(join(cwd, "data"), join(cwd, "old"));
  renameSync(join(cwd, "new"), join(cwd, "data"));
  expect(await countAndKill(cwd)).toMatchObject({ value: 3 });
}, 180_000);

function programOfGuide(): string {
  const guide = readFileSync(new URL("docs/library/adapters.md", root), "utf8");
  let program = /\/\/ service\.js\n([^]*?)```/.exec(guide)?.[1] ?? "";
  for (const [name, source] of Object.entries(sources)) {
    program = program.replace(`"${name}"`, `"${new URL(source, root).href}"`);
  }
  return program;
}

async function countAndKill(cwd: string): Promise<unknown> {
  const child = spawn(process.execPath, [...start, "--storage", "journal"], { cwd });
  const closed = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (text) => (output += text));
  try {
    await expect.poll(() => output, patience).toContain('"msg":"ready"');
    const url = /"http":"([^"]+)".*"msg":"ready"/.exec(output)?.[1];
    await vi.waitUntil(async () => (await fetch(`${url}/readyz`)).ok, patience);
    const response = await fetch(`${url}/v1/counters/hits/increments`, { method: "POST" });
    return await response.json();
  } finally {
    child.kill("SIGKILL");
    await closed;
  }
}
