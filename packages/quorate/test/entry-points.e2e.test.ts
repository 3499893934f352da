// Each entry point loads only what its users need.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { archiveKeys } from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

/** Returns the URLs of all modules that an import loads, in a new process. */
function modulesOf(specifier: string): readonly string[] {
  return linesOf(`
    import { registerHooks } from "node:module";
    registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
    await import("${specifier}");`);
}

/** Runs a program in a new process and returns its output. */
function linesOf(program: string): readonly string[] {
  const flags = ["--conditions=quorate-source", "--input-type=module", "--eval", program];
  const cwd = join(import.meta.dirname, "..");
  return execFileSync(process.execPath, flags, { cwd, encoding: "utf8" }).trim().split("\n");
}

test("the main entry point loads no node, no HTTP server and no scheduler", () => {
  const modules = modulesOf("quorate");
  expect(modules).toContainEqual(expect.stringContaining("/quorate/src/start.ts"));
  const nodeSource = /\/packages\/(node\/|raft\/src\/(raft-node|start|calls|loop))/;
  expect(modules.filter((url) => nodeSource.test(url))).toEqual([]);
  expect(modules.filter((url) => /\/packages\/server\/|hono|cron|nestjs/.test(url))).toEqual([]);
});

test("the steps of a start load no server and no transport in advance", () => {
  const modules = modulesOf("quorate/internal");
  expect(modules).toContainEqual(expect.stringContaining("/packages/node/"));
  expect(modules.filter((url) => /\/packages\/(server|transport-tcp)\/|hono/.test(url))).toEqual(
    [],
  );
});

test("Raft with a storage and a transport loads nothing of tables, server or SQLite", () => {
  const names = ["raft", "storage-file", "transport-tcp", "codec-msgpack"];
  const modules = names.flatMap((name) => modulesOf(`@quorate/${name}`));
  const loaded = modules.flatMap((url) => /\/packages\/([\w-]+)\/src/.exec(url)?.[1] ?? []);
  expect(new Set(loaded)).toEqual(new Set([...names, "core", "contracts", "connection"]));
});

test("the entry point for browsers loads no module of Node and no node", () => {
  const modules = modulesOf("quorate/client");
  expect(modules).toContainEqual(expect.stringContaining("/quorate/src/state.ts"));
  expect(modules.filter((url) => /^node:|\/packages\/node\//.test(url))).toEqual([]);
});

test("age-encryption is only loaded for a key, and the error says so if it's missing", () => {
  const options = { state: {}, data: temporaryDirectory(), archive: temporaryDirectory() };
  const lines = linesOf(`
    import { registerHooks } from "node:module";
    registerHooks({
      resolve(specifier, context, next) {
        if (specifier !== "age-encryption") return next(specifier, context);
        console.log("loading age");
        return next("not-installed", context);
      },
    });
    const { start } = await import("quorate");
    const options = { ...${JSON.stringify(options)}, onEvent() {} };
    const node = await start(options);
    await node.ready();
    await node.close();
    console.log("ran without a key");
    await start({ ...options, archiveKey: "${archiveKeys.right}" }).catch((error) =>
      console.log(JSON.stringify([error.message, error.hint])),
    );`);
  expect(lines).toEqual([
    "ran without a key",
    "loading age",
    expect.stringMatching(/age-encryption package, which isn't installed.*npm install age-encr/),
  ]);
});
