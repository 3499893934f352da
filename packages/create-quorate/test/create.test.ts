// The command writes a package or explains why not.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, test } from "vitest";

let cwd = "";
beforeEach(() => {
  cwd = temporaryDirectory();
});

const node = (...args: string[]) =>
  spawnSync(process.execPath, ["--conditions=quorate-source", ...args], { cwd, encoding: "utf8" });
const create = (...args: string[]) => node(join(import.meta.dirname, "../src/main.ts"), ...args);
const read = (path: string) => readFileSync(join(cwd, path), "utf8");

test("without arguments it creates an application", () => {
  expect(create().stdout).toContain("cd my-quorate-app");
  const { dependencies, engines } = JSON.parse(read("my-quorate-app/package.json"));
  expect(engines).toEqual({ node: ">=26" });
  expect(Object.keys(dependencies)).toEqual(["@quorate/cli", "quorate", "valibot"]);
  expect(read("my-quorate-app/.dockerignore")).toContain(".env");
  expect(read("my-quorate-app/.gitignore")).toContain("node_modules");
  expect(read("my-quorate-app/.github/workflows/ci.yml")).toContain("node-version: 26");
});

test("an application with SQLite gets its own sources, deployment files and Node 26.1", () => {
  create(".", "--template", "sqlite", "--name", "seats");
  const { dependencies, engines } = JSON.parse(read("package.json"));
  expect(Object.keys(dependencies).join(" ")).toBe(
    "@hono/node-server @libsql/client @quorate/cli @quorate/sqlite drizzle-orm hono quorate valibot",
  );
  expect(engines).toEqual({ node: ">=26.1" });
  expect(read(".github/workflows/ci.yml")).toContain("node-version: 26");
  expect(read("src/main.ts")).toContain("openDatabase");
  expect(read("Dockerfile")).toContain("FROM node:26");
  expect(read("compose.yaml")).toContain("PEERS");
});

test.each(["app", "sqlite"])(
  "the application %s is private, and nothing publishes it",
  (template) => {
    create(".", "--template", template, "--name", "seats");
    expect(JSON.parse(read("package.json")).private).toBe(true);
    const files = ["package.json", "README.md", ".github/workflows/ci.yml"];
    expect(files.filter((file) => read(file).includes("publish"))).toEqual([]);
  },
);

test("an adapter gets its name, and the contracts as its only peer", () => {
  create(".", "--template", "transport", "--name", "@you/sockets");
  expect(Object.keys(JSON.parse(read("package.json")).peerDependencies)).toEqual([
    "@quorate/contracts",
  ]);
  expect(read("README.md")).toContain('from "@you/sockets"');
});

test.each([
  [["x", "--template", "common"], "Choose one of app, sqlite, storage"],
  [["My App"], "not a valid package name"],
  [[".", "--name", "x"], "isn't an empty directory"],
  [["notes"], "isn't an empty directory"],
  [["x", "storage"], "put `--` before"],
  [["--colour"], "--colour"],
])("%j is rejected, and nothing is written", (args, reason) => {
  writeFileSync(join(cwd, "notes"), "");
  expect(create(...args)).toMatchObject({ status: 2, stderr: expect.stringContaining(reason) });
  expect(readdirSync(cwd)).toEqual(["notes"]);
});
