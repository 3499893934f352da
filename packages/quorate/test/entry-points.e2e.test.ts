// Each entry point loads only what its users need.

import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { archiveKeys } from "@quorate/testkit/archive-keys";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";

/** Returns the URLs of all the files that the imports load, in a new process. */
function filesOf(...specifiers: readonly string[]): readonly string[] {
  return linesOf(`
    import { registerHooks } from "node:module";
    registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
    for (const specifier of ${JSON.stringify(specifiers)}) await import(specifier);`);
}

/** Like `filesOf`, but replaces each of our bundles with the source files that it contains. */
function modulesOf(...specifiers: readonly string[]): readonly string[] {
  return filesOf(...specifiers).flatMap((url) => {
    const map = new URL(`${url}.map`);
    if (!isOurs(url) || !existsSync(map)) return url;
    const { sources }: { sources: string[] } = JSON.parse(readFileSync(map, "utf8"));
    return sources.map((source) => new URL(source, map).href);
  });
}

const isOurs = (url: string) => url.startsWith("file:") && !url.includes("/node_modules/");
const raftAndAdapters = ["raft", "storage-file", "transport-tcp", "codec-msgpack"];
const library = raftAndAdapters.map((name) => `@quorate/${name}`);

/** Runs a program in a new process and returns its output. */
function linesOf(program: string): readonly string[] {
  const flags = ["--input-type=module", "--eval", program];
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
  const modules = modulesOf(...library);
  const loaded = modules.flatMap((url) => /\/packages\/([\w-]+)\/src/.exec(url)?.[1] ?? []);
  expect(new Set(loaded)).toEqual(new Set([...raftAndAdapters, "core", "contracts", "connection"]));
});

test("Raft with a storage and a transport loads at most 45 of our files", () => {
  expect(filesOf(...library).filter(isOurs).length).toBeLessThanOrEqual(45);
});

test("the entry point for browsers loads no module of Node and no node", () => {
  const modules = modulesOf("quorate/client");
  expect(modules).toContainEqual(expect.stringContaining("/packages/client/src/"));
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
    const node = await start({ ...options, archiveKey: "none" });
    await node.ready();
    await node.close();
    console.log("ran without a key");
    await start({ ...options, archiveKey: "${archiveKeys.right}" }).catch((error) =>
      console.log(JSON.stringify([error.message, error.hint])),
    );`);
  expect(lines).toEqual([
    "ran without a key",
    "loading age",
    expect.stringMatching(/which isn't installed.*npm install age-encryption.*is bundled/),
  ]);
});
