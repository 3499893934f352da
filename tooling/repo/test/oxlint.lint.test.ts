// The house rules that oxlint checks: the configuration of the repository reports each kind of
// violation.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const root = join(import.meta.dirname, "../../..");

const impure = [
  "const now = Date.now();",
  "const now = performance.now();",
  "const chance = Math.random();",
  "setTimeout(() => {}, 1);",
  "setInterval(() => {}, 1);",
  "setImmediate(() => {});",
  "queueMicrotask(() => {});",
  "type Later = Promise<void>;",
  "async function f() {}",
  "const f = async () => {};",
  "class A { async f() {} }",
  "const id = process.pid;",
  'console.log("x");',
  "const bytes = Buffer.alloc(1);",
  "const all = globalThis;",
  'fetch("x");',
  'import { x } from "@quorate/contracts";',
  'import { x } from "node:fs";',
  "const o = { now: Date };",
];

const pure = [
  'import { quorum } from "./quorum.ts";',
  "const x = ready.fetch;",
  "interface Work { readonly fetch: number; process(): void }",
  "const o = { console: 1 };",
  "const x = Math.max(1, 2);",
];

const unwanted = [
  "export default 1;",
  "export default function f() {}",
  "const a: any = 1;",
  "function f(a: readonly any[]) {}",
  "const a = b!;",
  "const a = b!.c;",
  "namespace N { export const a = 1; }",
  "class A { constructor(readonly b: number) {} }",
];

test("the core uses nothing of its surroundings, but may have nodes with the same names", () => {
  expect(reported("packages/core/src/N.ts", [...impure, ...pure])).toEqual(impure);
});

test("other packages may use their surroundings, but no unwanted syntax", () => {
  expect(reported("apps/counter/src/N.ts", [...unwanted, ...impure])).toEqual(unwanted);
});

test("a cycle of imports is reported, even if it consists of types", () => {
  const cycle = ['import type { B } from "./1.ts";', 'import type { A } from "./0.ts";'];
  expect(reported("packages/node/src/N.ts", cycle)).toEqual(cycle);
});

test("a body on its own line needs braces", () => {
  const withoutBraces = "if (a)\n  b();";
  const bodies = [withoutBraces, "if (a) b();", "if (a) {\n  b();\n}"];
  expect(reported("packages/node/src/N.ts", bodies)).toEqual([withoutBraces]);
});

test("code that people copy may not import an internal entry point", () => {
  const internal = ['import { a } from "@quorate/state/internal";'];
  expect(reported("apps/counter/src/N.ts", internal)).toEqual(internal);
  expect(reported("packages/node/src/N.ts", internal)).toEqual([]);
});

test("a configuration file may have a default export", () => {
  expect(reported("packages/core/N.config.ts", ["export default 1;"])).toEqual([]);
});

const ofNode = [
  'import { open } from "node:fs/promises";',
  'import { open } from "fs";',
  'import type { Socket } from "node:net";',
  'export { open } from "node:fs";',
  'export * from "node:fs";',
  'await import("node:fs");',
];

test.each([
  "packages/storage-file/src/N.ts",
  "packages/connection/src/certificates/N.ts",
  "packages/linearizability/src/cliN.ts",
  "packages/core/test/N.ts",
  "apps/counter/src/N.ts",
])("%s may use Node's modules", (pattern) => {
  expect(reported(pattern, ofNode)).toEqual([]);
});

test.each([
  "core",
  "contracts",
  "node",
  "memory",
  "simulator",
  "linearizability",
  "client",
  "connection",
])("the sources of %s may not use Node's modules", (name) => {
  expect(reported(`packages/${name}/src/N.ts`, ofNode)).toEqual(ofNode);
});

test("contracts takes only types and the fields of messages from the core", () => {
  const allowed = [
    'import type { Message } from "@quorate/core";',
    'export type { Message } from "@quorate/core";',
    'import { type Message, type Entry } from "@quorate/core";',
    'import { fields } from "@quorate/core/internal";',
  ];
  const values = [
    'import { Raft } from "@quorate/core";',
    'import { type Message, Raft } from "@quorate/core";',
    'export { Raft } from "@quorate/core";',
    'export * from "@quorate/core";',
    'await import("@quorate/core");',
    'import { Log } from "@quorate/core/deep";',
  ];
  expect(reported("packages/contracts/src/N.ts", [...allowed, ...values])).toEqual(values);
});

/** Returns the texts that break a rule. Each is a file, with its number in place of `N`. */
function reported(pattern: string, texts: readonly string[]): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), "quorate-lint-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const pathOf = (number: number): string => pattern.replace("N", String(number));
  const { plugins, rules, overrides } = JSON.parse(
    readFileSync(join(root, ".oxlintrc.json"), "utf8"),
  );
  // The general categories would report the unused names of these fragments.
  const configuration = { plugins, rules, overrides, categories: { correctness: "off" } };
  writeFileSync(join(folder, ".oxlintrc.json"), JSON.stringify(configuration));
  mkdirSync(join(folder, dirname(pattern)), { recursive: true });
  for (const [number, text] of texts.entries()) writeFileSync(join(folder, pathOf(number)), text);
  const oxlint = join(root, "node_modules/oxlint/bin/oxlint");
  const { stdout } = spawnSync(process.execPath, [oxlint, "--format=json"], {
    cwd: folder,
    encoding: "utf8",
  });
  const diagnostics: readonly { filename: string }[] = JSON.parse(stdout).diagnostics;
  return texts.filter((_, number) =>
    diagnostics.some(({ filename }) => filename === pathOf(number)),
  );
}
