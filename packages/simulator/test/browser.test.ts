// The simulator also runs in a browser, so its entry point must not import a module of Node. Only
// the command may.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";

const require = createRequire(import.meta.url);
const source = join(import.meta.dirname, "../src");

/** Returns the source file of an entry point of another workspace package, from its manifest. */
function sourceOf(specifier: string): string {
  const [scope = "", name = "", ...path] = specifier.split("/");
  const manifest = require.resolve(`${scope}/${name}/package.json`);
  const { exports } = JSON.parse(readFileSync(manifest, "utf8")) as {
    exports: Record<string, { readonly "quorate-source": string }>;
  };
  return join(
    dirname(manifest),
    exports[[".", ...path].join("/")]?.["quorate-source"] ?? "missing",
  );
}

/** Returns all direct and indirect imports of a file from outside the workspace, except types. */
function outsideOf(file: string, seen: Set<string> = new Set()): readonly string[] {
  if (seen.has(file)) return [];
  seen.add(file);
  const statements = readFileSync(file, "utf8").matchAll(
    /^(?:import|export) (?!type\b)[^;]*?from "([^"]+)";/gms,
  );
  return [...statements].flatMap(([, specifier = ""]) => {
    if (specifier.startsWith(".")) return outsideOf(join(dirname(file), specifier), seen);
    if (specifier.startsWith("@quorate/")) return outsideOf(sourceOf(specifier), seen);
    return [specifier];
  });
}

test("the entry point imports no module of Node", () => {
  const seen = new Set<string>();
  expect(outsideOf(join(source, "index.ts"), seen)).toEqual([]);
  expect(
    [...seen].some((file) => file.includes("core/src/raft.ts")),
    "the core was looked at",
  ).toBe(true);
});

test("the same search finds the Node modules of the command", () => {
  expect(outsideOf(join(source, "cli.ts"))).toContain("node:worker_threads");
});
