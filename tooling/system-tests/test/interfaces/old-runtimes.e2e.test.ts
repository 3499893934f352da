// Tests that every way of starting refuses an old Node.js before it creates a file, and that the
// code for browsers doesn't need ES2026.

import { globSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { start } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { build } from "rolldown";
import { expect, test } from "vitest";

const imitateNode22 = `data:text/javascript,
  Object.defineProperty(process.versions, "node", { value: "22.24.0" });
  delete Map.prototype.getOrInsert;
  delete Map.prototype.getOrInsertComputed;`;
const refusal = /requires Node\.js 26(\.1)? or later, but this is Node\.js 22\.24\.0/;

async function runOnNode22(...args: readonly string[]) {
  const cwd = temporaryDirectory();
  const ended = await start([process.execPath, "--import", imitateNode22, ...args], { cwd }).ended;
  return { ...ended, files: readdirSync(cwd) };
}

const commands = publishedPackages().flatMap(({ folder, manifest }) =>
  Object.values(manifest.bin ?? {}).map((file) => join(folder, file)),
);

test.each(commands)("%s says which Node.js it needs, without a stack trace", async (file) => {
  const { exitCode, output, files } = await runOnNode22(join(root, file), "--help");

  expect(output.split("\n")).toEqual([
    expect.stringMatching(refusal),
    "Use the latest release of Node.js 26, or a later version.",
    "",
  ]);
  // Some commands use 1 for a verdict, such as a history that isn't linearizable.
  expect(exitCode).toBeGreaterThan(1);
  expect(files).toEqual([]);
});

test.each([
  ["raft", "RaftNode.start({})"],
  ["node", "startNode({})"],
  ["quorate", "start({ state: {} })"],
  ["sqlite", "openDatabase()"],
  ["better-sqlite3", 'default("shop.db")'],
  ["client", "connect({})"],
  ["state", "localState({})"],
  ["simulator", "simulate({})"],
  ["simulator", "simulateApplication({})"],
  ["simulator", "simulateDeploys({})"],
  ["conformance", "codecConformance({}, {})"],
  ["codec-json", "jsonCodec()"],
  ["storage-file", 'inspectFileLog(".")'],
  ["storage-file", 'inspectFileSnapshots(".")'],
  ["storage-file", 'fileLogStorage({ directory: "log" })'],
  ["storage-sqlite", 'sqliteLogStorage({ directory: "log" })'],
])("in %s, %s says which Node.js it needs", async (name, call) => {
  const url = pathToFileURL(join(root, "packages", name, "dist/index.js")).href;

  const { output, files } = await runOnNode22("--eval", `await (await import("${url}")).${call}`);

  expect(output).toMatch(refusal);
  expect(output).toContain("QUORATE_RUNTIME_UNSUPPORTED");
  expect(files).toEqual([]);
});

test("no bundle has syntax or imports that would stop an old Node.js before the check", () => {
  const unlinkable =
    /^\s*(await )?using \w+ =|^import .*\b(mkdtempDisposable|convertProcessSignalToExitCode)/m;
  // The driver only starts its node thread after the check.
  const exclude = ["packages/better-sqlite3/dist/node-thread/main.js"];
  const bundles = publishedPackages().flatMap(({ folder }) =>
    globSync(`${folder}/dist/**/*.js`, { cwd: root, exclude }),
  );

  expect(bundles).not.toEqual([]);
  expect(bundles.filter((file) => unlinkable.test(readFileSync(join(root, file), "utf8")))).toEqual(
    [],
  );
});

test.each(["client/dist/index.js", "locks/dist/index.js", "dashboard/dist/bundle.js"])(
  "%s doesn't use built-ins that some browsers lack",
  async (file) => {
    const input = join(root, "packages", file);
    const { output } = await build({ input, platform: "browser", write: false });
    const code = output.map((each) => (each.type === "chunk" ? each.code : "")).join("\n");

    const recent = /\.(getOrInsert\w*|(to|from)(Hex|Base64))\(|\bError\.isError\(|\bTemporal\./g;
    expect(code.match(recent)).toBeNull();
  },
);
