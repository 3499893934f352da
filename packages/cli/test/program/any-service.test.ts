// The command line of a service with another name and another state than those of `quorate`.

import { locks } from "@quorate/locks";
import { defineState, table } from "@quorate/state";
import type { Command } from "commander";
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

function pathsOf(command: Command): string[][] {
  const below = command.commands.flatMap((subcommand) =>
    pathsOf(subcommand).map((path) => [subcommand.name(), ...path]),
  );
  return [[], ...below];
}

/** The default name of a cluster is the same for every program. */
const defaultCluster = /name of the cluster\W+default\W+quorate/g;

test("no help names the command quorate or one of its variables", async () => {
  let root: Command | undefined;
  const withLocks: CliOptions<{ locks: typeof locks.state }> = {
    name: "my-shop",
    version: "1.0.0",
    state: { locks: locks.state },
    commands({ program }) {
      root = program;
    },
  };
  await runProgram(withLocks, ["--version"]);
  const paths = root === undefined ? [] : pathsOf(root);
  expect(paths).toContainEqual(["jobs", "reset"]);
  for (const path of paths) {
    const { stdout } = await runProgram(withLocks, [...path, "--help"]);
    expect(stdout).toContain("Usage: my-shop");
    expect(stdout.replace(defaultCluster, "")).not.toMatch(/quorate|QUORATE_(?!LOCK_TOKEN)/);
  }
});

test.each(["completion bash", "completion zsh", "completion fish", "config schema"])(
  "%s prints the name of the program",
  async (line) => {
    const { stdout } = await run(line);
    expect(stdout).toMatch(/my.shop/i);
    expect(stdout.replace(defaultCluster, "")).not.toMatch(/quorate|QUORATE/);
  },
);

test("the program reads its own variables, and not those of quorate", async () => {
  const own = await run("status", { MY_SHOP_ENDPOINTS: "ftp://own" });
  expect(own.stderr).toContain("ftp://own is not an HTTP address");
  const foreign = await run("status", { QUORATE_ENDPOINTS: "ftp://foreign" });
  expect(foreign.stderr).toContain("no endpoints");
});

test("a hint names the variables of the program, and the error keeps its code", async () => {
  const env = { MY_SHOP_ENDPOINTS: "n1:1", MY_SHOP_TOKEN_FILE: "/missing" };
  const { stderr } = await run("members list", env);
  expect(stderr).toContain("error: QUORATE_OPTIONS_INVALID");
  expect(stderr).toContain("or MY_SHOP_TOKEN_FILE.");
});

test("a path that ends with the word quorate is printed as it is", async () => {
  const env = { MY_SHOP_CONFIG: "/missing/quorate start.json" };
  expect((await run("config check", env)).stderr).toContain("/missing/quorate start.json");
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
  await expect(runCli({ ...shop, state: carts })).rejects.toThrow("state is one definition");
});
