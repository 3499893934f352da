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

test("the import script copies more registers than fit in a batch, with their TTLs", async () => {
  const [from, to] = [await start(), await start()];
  const keys = Array.from({ length: 1500 }, (_, number) => `shop/${number}`);
  await Promise.all(keys.map((key) => from.call.registers.set({ key, value: { key } })));
  await from.call.registers.set({ key: "expiring", value: null, ttlMs: 600_000 });
  const cwd = temporaryDirectory();
  const list = ["register", "list", "-o", "json", "--endpoints", from.url];
  const dump = await execute(process.execPath, [join(root, "apps/counter/dist/bin.js"), ...list]);
  writeFileSync(join(cwd, "dump.jsonl"), dump.stdout);
  writeFileSync(join(cwd, "app.token"), "token");
  const tools = [await provideProgram(JQ), await provideProgram(programs.curl)];
  const env = {
    AWS_EC2_METADATA_DISABLED: "true",
    PATH: [...tools.map(({ path }) => dirname(path)), process.env["PATH"]].join(delimiter),
    LD_LIBRARY_PATH: tools.map(({ libraries }) => libraries).join(delimiter),
  };

  const script = step("docs/service/counters.md", "split -C", { "http://127.0.0.1:8101": to.url });
  await execute("bash", ["-eo", "pipefail", "-c", script], { cwd, env });

  const copies = await Promise.all(keys.map((key) => to.read.registers.get(key)));
  expect(copies.map((copy) => copy?.value)).toEqual(keys.map((key) => ({ key })));
  expect(await to.read.registers.get("expiring")).toMatchObject({ ttlMs: expect.any(Number) });
});
