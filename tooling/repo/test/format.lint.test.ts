// The formatter and the linter agree.
import { spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root } from "../src/workspace.ts";

const long = `"${"x".repeat(80)}"`;
const source = `export function find(items: readonly string[]): string | undefined {
  if (items.length === 0) return undefined;
  if (items.length === 1) return ${long};
  for (const item of items) if (item === "") return ${long};
  return items[0];
}
`;

test("after formatting, lint accepts the braces, and a short body still has none", () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "quorate-format-"));
  const cwd = folder.path;
  for (const path of ["biome.json", ".oxlintrc.json", ".gitignore", "tooling", "node_modules"]) {
    symlinkSync(join(root, path), join(cwd, path));
  }
  const file = join(cwd, "find.ts");
  writeFileSync(file, source);
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const run = (script: string) =>
    spawnSync(`${scripts[script]} find.ts`, { cwd, shell: true, encoding: "utf8" });

  expect(run("format")).toMatchObject({ status: 0 });
  expect(run("lint:code")).toMatchObject({ status: 0 });
  expect(run("lint:format")).toMatchObject({ status: 0 });
  expect(readFileSync(file, "utf8")).toContain("=== 0) return undefined;");

  writeFileSync(file, source.replace(" return undefined", "\n    return undefined"));
  expect(run("lint:code").stdout).toContain("curly");
});
