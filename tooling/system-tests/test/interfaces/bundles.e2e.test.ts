// Checks the bundled files that each package publishes in place of its source modules.
import { execFileSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { parseSource } from "@quorate/repo/source";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { describe, expect, test } from "vitest";

const read = (path: string): string => readFileSync(path, "utf8");

/** Returns the source files that a bundle contains, according to its source map. */
function sourcesOf(bundle: string): readonly string[] {
  if (!existsSync(`${bundle}.map`)) return [];
  const { sources }: { sources: string[] } = JSON.parse(read(`${bundle}.map`));
  return sources.map((source) => resolve(dirname(bundle), source));
}

// The counter service's executable is a separate bundle that includes its dependencies.
const folders = publishedPackages()
  .map(({ folder }) => folder)
  .filter((folder) => folder !== "apps/counter");

describe.each(folders)("%s", (folder) => {
  const bundles = globSync(join(root, folder, "dist/**/*.js"));

  test("has one copy of each module, so its entry points share their classes and state", () => {
    const sources = bundles.flatMap(sourcesOf);
    expect(sources).not.toEqual([]);
    expect(sources.filter((source, at) => sources.indexOf(source) !== at)).toEqual([]);
    expect(sources.filter((source) => !existsSync(source))).toEqual([]);
  });

  test("keeps every module that uses `import.meta` at its own path", () => {
    const usesImportMeta = (file: string) =>
      parseSource(file, read(file)).module.importMetas.length > 0;
    const misplaced = bundles.filter(usesImportMeta).flatMap((bundle) => {
      const ownSource = bundle.replace(/\/dist\/(.+)\.js$/, "/src/$1.ts");
      return sourcesOf(bundle).filter((source) => source !== ownSource && usesImportMeta(source));
    });
    expect(misplaced).toEqual([]);
  });
});

/** Returns the stack trace of an error that's thrown inside `@quorate/memory`. */
function stackTraceWith(...flags: readonly string[]): string {
  const program = `
    import { VirtualClock } from "@quorate/memory";
    try {
      new VirtualClock().runSync(-1);
    } catch (error) {
      console.log(error.stack);
    }`;
  const args = [...flags, "--input-type=module", "--eval", program];
  return execFileSync(process.execPath, args, { cwd: import.meta.dirname, encoding: "utf8" });
}

test("a stack trace shows function names", () => {
  expect(stackTraceWith()).toMatch(/at VirtualClock\.runSync \(.*\/memory\/dist\/index\.js:/);
});

test("with source maps enabled, a stack trace points to the right file and line", () => {
  const frame = /at VirtualClock\.runSync \((.+):(\d+):\d+\)/;
  const [, file = "", line] = frame.exec(stackTraceWith("--enable-source-maps")) ?? [];
  expect(file).toBe(join(root, "packages/memory/src/virtual-clock.ts"));
  expect(read(file).split("\n")[Number(line) - 1]).toContain('checkArgument(schema.duration, "ms"');
});
