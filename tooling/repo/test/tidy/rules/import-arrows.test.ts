// A source imports only what the manifest of its package declares.
import { expect, test } from "vitest";
import { importArrows } from "../../../src/tidy/rules/packages.ts";
import { findingsIn, manifest } from "../fixtures.ts";

function check(path: string, text: string) {
  return findingsIn(importArrows, {
    "packages/core/package.json": manifest("core"),
    "packages/contracts/package.json": manifest("contracts", { dependencies: ["@quorate/core"] }),
    "packages/node/package.json": manifest("node", {
      dependencies: ["@quorate/core", "@quorate/contracts"],
      devDependencies: ["@quorate/memory", "vitest"],
    }),
    "tooling/bench/package.json": manifest("bench"),
    [path]: text,
  });
}

test.each([
  ["packages/node/src/a.ts", 'import { Raft } from "@quorate/core";'],
  ["packages/node/src/a.ts", 'import { b } from "./b.ts";'],
  ["packages/node/src/a.ts", 'import { suite } from "@quorate/contracts/adapter-kit";'],
  [
    "packages/node/test/a.test.ts",
    'import { memory } from "@quorate/memory"; import { test } from "vitest";',
  ],
  [
    "packages/node/test/a.test.ts",
    'import { RaftNode } from "@quorate/node"; import { a } from "../src/a.ts";',
  ],
])("%s may say %s", (path, text) => {
  expect(check(path, text)).toEqual([]);
});

test.each([
  ["packages/node/src/a.ts", 'import { memory } from "@quorate/memory";'],
  ["packages/node/src/a.ts", 'import { test } from "vitest";'],
  ["packages/node/src/a.ts", 'export * from "@quorate/client";'],
  ["packages/node/src/a.ts", 'const later = import("@quorate/client");'],
  ["packages/node/src/a.ts", 'type Later = import("@quorate/client").Client;'],
  ["packages/node/src/a.ts", 'import { Raft } from "../../core/src/index.ts";'],
  ["packages/node/src/a.ts", 'import { root } from "../../../tooling/repo/src/workspace.ts";'],
  ["tooling/bench/src/a.ts", 'import { root } from "../../repo/src/workspace.ts";'],
  ["packages/node/src/a.ts", 'import { Raft } from "@quorate/core/src/raft.ts";'],
  ["packages/node/test/a.test.ts", 'import { a } from "@quorate/core/test/support/a.ts";'],
  ["tooling/bench/src/a.ts", 'import { a } from "create-quorate/src/command.ts";'],
])("%s may not say %s", (path, text) => {
  expect(check(path, `\n${text}\n`)).toEqual([expect.stringContaining(`${path}:2 `)]);
});
