// The command line of a service with another name and another state than those of `quorate`.

import { defineState, table } from "@quorate/state";
import { expect, test } from "vitest";
import { type CliOptions, runCli } from "../../src/index.ts";
import { runProgram } from "../support/run.ts";

const carts = defineState({ tables: { carts: table<string>("carts") }, commands: {}, queries: {} });
const shop: CliOptions<{ carts: typeof carts }> = {
  name: "my-shop",
  version: "1.0.0",
  state: { carts },
  commands: ({ program }) => program.command("cart").command("show"),
};

const run = (line: string, env = {}) => runProgram(shop, line.split(" "), { env });

test("the help has the name of the program", async () => {
  expect((await run("members list --help")).stdout).toContain("Usage: my-shop");
});

test.each(["completion bash", "completion zsh", "completion fish"])(
  "%s prints the name of the program",
  async (line) => {
    const { stdout } = await run(line);
    expect(stdout).toMatch(/my.shop/i);
    expect(stdout).not.toMatch(/quorate|QUORATE/);
  },
);

test("the program reads the variables of quorate", async () => {
  const { stderr } = await run("status", { QUORATE_ENDPOINTS: "ftp://n1" });
  expect(stderr).toContain('"ftp://n1" is not an HTTP address');
});

test("a state without locks has no commands for locks and jobs", async () => {
  expect((await run("--help")).stdout).not.toMatch(/^ +(lock|locks|jobs) /m);
});

test("the help of an application's command lists the shared options", async () => {
  expect((await run("cart show --help")).stdout).toContain("--endpoints");
});

test.each([{ name: "My Shop" }, { version: 1 }, { state: null }, { comands: () => {} }])(
  "runCli rejects the option %o",
  async (wrong) => {
    await expect(runCli({ ...shop, ...wrong } as never)).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
    });
  },
);

test("runCli rejects one definition in place of a state, before it runs any command", async () => {
  // @ts-expect-error: a state names its definitions
  await expect(runCli({ ...shop, state: carts })).rejects.toThrow("not a single definition");
});
