// The directories of a large package import each other in the order that its guide lists them.
import { expect, test } from "vitest";
import { importOrder } from "../../../src/tidy/rules/import-order.ts";
import { findingsIn } from "../fixtures.ts";

function check(path: string, text: string, name = "raft"): readonly string[] {
  return findingsIn(importOrder, {
    [`packages/${name}/ARCHITECTURE.md`]:
      "| [`calls/`](src/calls) | |\n| [`loop/`](src/loop) | |\n",
    [`packages/${name}/src/${path}`]: text,
  });
}

test.each([
  ["calls/a.ts", 'import { b } from "../loop/b.ts";'],
  ["loop/a.ts", 'import { b } from "./calls/b.ts";'],
  ["loop/a.ts", 'import { b } from "../errors.ts";'],
  ["loop/a.ts", 'import type { B } from "../calls/b.ts";'],
  ["loop/a.ts", 'export type { B } from "../calls/b.ts";'],
  ["raft-node.ts", 'import { b } from "./calls/b.ts";'],
])("%s may say %s", (path, text) => {
  expect(check(path, text)).toEqual([]);
});

test.each([
  ["loop/a.ts", 'import { b, type B } from "../calls/b.ts";'],
  ["loop/deep/a.ts", 'import { b } from "../../calls/deep/b.ts";'],
  ["loop/a.ts", 'export * from "../calls/b.ts";'],
  ["loop/a.ts", 'const later = import("../calls/b.ts");'],
])("%s may not say %s", (path, text) => {
  expect(check(path, text)).toEqual([
    expect.stringContaining("loop/ can only import types from calls/"),
  ]);
});

test.each(["node", "server"])("the %s package has an order too", (name) => {
  expect(check("loop/a.ts", 'import { b } from "../calls/b.ts";', name)).toEqual([
    expect.stringContaining(`which is above it in packages/${name}/ARCHITECTURE.md`),
  ]);
});

test("a new directory is asked for its place in the order", () => {
  expect(check("surprise/a.ts", "")).toEqual([
    expect.stringContaining("surprise/ has no place in the import order"),
  ]);
});
