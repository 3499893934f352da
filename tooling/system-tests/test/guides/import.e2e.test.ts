// Runs the counter guide's import script on the output of `register list`.

import { writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { startService } from "@quorate/counter";
import { root } from "@quorate/repo/workspace";
import { execute, provideProgram } from "@quorate/testkit/debian-package";
import { programs } from "@quorate/testkit/programs";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";
import { step } from "../../src/deploy-files/steps.ts";

const JQ = { program: "jq", path: "usr/bin/jq", packages: ["jq"] };

async function start() {
  const service = await startService({ data: ":memory:", http: 0, onEvent: () => {} });
  onTestFinished(() => service.close());
  const { call, read } = service.node;
  return { url: service.url ?? "", call, read };
}

test("the import script copies registers of any number, size and depth, with their TTLs", {
  timeout: 300_000,
}, async () => {
  const [from, to] = [await start(), await start()];
  const keys = Array.from({ length: 1500 }, (_, number) => `shop/${number}`);
  await Promise.all(keys.map((key) => from.call.registers.set({ key, value: { key } })));
  await from.call.registers.set({ key: "expiring", value: null, ttlMs: 600_000 });
  const awkward = Object.entries({
    large: "x".repeat(950_000),
    "-it's $escaped\n": { text: "\u0001'".repeat(200_000) },
    fractions: Array.from({ length: 70_000 }, () => 0.5),
    moreFractions: Array.from({ length: 70_000 }, () => 0.5),
    deep: JSON.parse(`${'{"a":'.repeat(100)}1${"}".repeat(100)}`),
    "it's (large)\0": "x".repeat(400_000),
    "nul\0": [0.1 + 0.2, 1e21, 2 ** 60, 5e-324],
  });
  for (const [key, value] of awkward) await from.call.registers.set({ key, value });
  await from.call.registers.set({
    key: "largeAndExpiring",
    value: "é".repeat(200_000),
    ttlMs: 600_000,
  });
  const cwd = temporaryDirectory();
  const bin = join(root, "apps/counter/dist/bin.js");
  const command = `#!/bin/sh\nexec "${process.execPath}" "${bin}" "$@"\n`;
  writeFileSync(join(cwd, "quorate-counter"), command, { mode: 0o755 });
  const list = `./quorate-counter register list -o json --endpoints ${from.url} > dump.jsonl`;
  await execute("bash", ["-c", list], { cwd });
  writeFileSync(join(cwd, "app.token"), "token");
  const tools = [await provideProgram(JQ), await provideProgram(programs.curl)];
  const env = {
    AWS_EC2_METADATA_DISABLED: "true",
    PATH: [cwd, ...tools.map(({ path }) => dirname(path)), process.env["PATH"]].join(delimiter),
    LD_LIBRARY_PATH: tools.map(({ libraries }) => libraries).join(delimiter),
  };

  const script = step("docs/service/counters.md", "split -C", { "http://127.0.0.1:8101": to.url });
  await execute("bash", ["-eo", "pipefail", "-c", script], { cwd, env });

  const copies = await Promise.all(keys.map((key) => to.read.registers.get(key)));
  expect(copies.map((copy) => copy?.value)).toEqual(keys.map((key) => ({ key })));
  for (const [key, value] of awkward) {
    expect((await to.read.registers.get(key))?.value).toEqual(value);
  }
  for (const key of ["expiring", "largeAndExpiring"]) {
    expect((await to.read.registers.get(key))?.ttlMs).toBeGreaterThan(0);
  }
});
