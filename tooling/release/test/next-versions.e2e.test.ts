// The versions that changesets chooses, in a copy of the workspace's manifests.
import { execFileSync } from "node:child_process";
import { cpSync, globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages, root, workspacePackages } from "@quorate/repo/workspace";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { ours } from "../src/own-project/selection.ts";
import { outdatedPins } from "../src/service-pins.ts";

test("a patch of the core releases the service too, and nothing else", () => {
  expect(versionsAfter({ "@quorate/core": "patch" })).toEqual({
    "@quorate/core": "0.1.1",
    "@quorate/counter": "0.1.1",
  });
});

test("a patch of an adapter that the service does not bundle releases nothing else", () => {
  expect(versionsAfter({ "@quorate/archive-s3": "patch" })).toEqual({
    "@quorate/archive-s3": "0.1.1",
  });
});

test("dependents of an incompatible version are incompatible, even with their own patch", () => {
  const versions = versionsAfter({ "@quorate/contracts": "minor", "@quorate/raft": "patch" });
  expect(new Set(Object.values(versions))).toEqual(new Set(["0.2.0"]));
  expect([...ours.keys()].filter((name) => !(name in versions))).toEqual([
    "@quorate/core",
    "@quorate/linearizability",
  ]);
});

test("an incompatible version reaches indirect dependents", () => {
  expect(versionsAfter({ "@quorate/dashboard": "minor" })).toMatchObject({
    "@quorate/server": "0.2.0",
    "@quorate/better-sqlite3": "0.2.0",
  });
});

test("after 1.0, only a major version is incompatible", () => {
  expect(versionsAfter({ "@quorate/codec-json": "minor" }, "1.0.0")).toEqual({
    "@quorate/codec-json": "1.1.0",
    "@quorate/counter": "1.0.1",
  });
  expect(versionsAfter({ "@quorate/codec-json": "major" }, "1.0.0")).toEqual({
    "@quorate/codec-json": "2.0.0",
    "@quorate/counter": "2.0.0",
    "@quorate/demo": "2.0.0",
  });
});

test("create-quorate is released when a range that it writes into new projects changes", () => {
  expect(versionsAfter({ "@quorate/conformance": "minor" })).toHaveProperty("create-quorate");

  const { dependencies, peerDependencies, devDependencies = {} } = ours.get("create-quorate") ?? {};
  const written = Object.keys(devDependencies).filter((name) => ours.has(name));
  const followed = { ...dependencies, ...peerDependencies };
  const missing = written.filter((name) => !(name in followed));
  expect(missing, "add these to the optional peers of create-quorate").toEqual([]);
});

test("the deployment files and their guides follow the version of the service", () => {
  const workspace = copyManifests("7.8.9");
  const files = globSync(["deploy/Dockerfile", "deploy/**/*.yaml", "docs/deploy/*.md"], {
    cwd: root,
  });
  for (const path of files) cpSync(join(root, path), join(workspace, path));
  for (const [path, text] of outdatedPins(workspace)) writeFileSync(join(workspace, path), text);

  const read = (path: string) => readFileSync(join(workspace, path), "utf8");
  const oldVersion = new RegExp(`[^\\d.]${ours.get("@quorate/counter")?.version}[^\\d.]`);
  expect(files.filter((path) => oldVersion.test(read(path)))).toEqual([]);
  expect(read("deploy/compose/compose.yaml")).toContain('VERSION: "7.8.9"');
});

/** Returns the new version of each released package, if all start at the version `from`. */
function versionsAfter(bumps: Record<string, string>, from = "0.1.0"): Record<string, string> {
  const cwd = copyManifests(from);
  const lines = Object.entries(bumps).map(([name, type]) => `"${name}": ${type}\n`);
  writeFileSync(join(cwd, ".changeset/change.md"), `---\n${lines.join("")}---\n\nA change.\n`);
  execFileSync(join(root, "node_modules/.bin/changeset"), ["version"], { cwd });
  const manifests = publishedPackages(cwd).map(({ manifest }) => manifest);
  const released = manifests.filter(({ version }) => version !== from);
  return Object.fromEntries(released.map(({ name, version }) => [name, version]));
}

function copyManifests(version: string): string {
  const copy = temporaryDirectory();
  for (const path of ["package.json", "pnpm-workspace.yaml", ".changeset/config.json"]) {
    cpSync(join(root, path), join(copy, path));
  }
  for (const { folder, manifest } of workspacePackages()) {
    mkdirSync(join(copy, folder), { recursive: true });
    writeFileSync(join(copy, folder, "package.json"), JSON.stringify({ ...manifest, version }));
  }
  symlinkSync(join(root, "node_modules"), join(copy, "node_modules"));
  return copy;
}
