// Loads test files from the workspace, together with the sources that Stryker has instrumented.
//
// The loader makes any number of copies of all modules, whose URLs end in "?copy=N". Instrumented
// code is slow, so a copy for running mutants has only one instrumented file. A mutant of a
// constant acts only while its module loads, so it needs a copy of its own.

import { existsSync, readFileSync } from "node:fs";
import { registerHooks, stripTypeScriptTypes } from "node:module";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { root } from "@quorate/repo/workspace";
import { type CollectedTest, collect } from "./vitest.ts";

const COLLECTOR = import.meta.resolve("./vitest.ts");
const MARK = /\?copy=(\d+)$/;

const copies: Copy[] = [];
/** The JavaScript of each file. Stripping the types would be most of the work for each copy. */
const scripts = new Map<string, string>();

registerHooks({
  resolve(specifier, context, next) {
    const mark = MARK.exec(context.parentURL ?? "")?.[0];
    if (mark === undefined) return next(specifier, context);
    if (specifier === "vitest") return { url: COLLECTOR, shortCircuit: true };
    const resolved = next(specifier, context);
    return resolved.url.endsWith(".ts") ? { ...resolved, url: resolved.url + mark } : resolved;
  },
  load(url, context, next) {
    const copy = copies[Number(MARK.exec(url)?.[1])];
    if (copy === undefined) return next(url, context);
    return { format: "module", source: copy.scriptOf(fileURLToPath(url)), shortCircuit: true };
  },
});

/** One copy of the tests and of all TypeScript that they import. */
export class Copy {
  /** The path of the only instrumented file. If undefined, all files record their coverage. */
  readonly mutatedFile: string | undefined;
  readonly #number = copies.push(this) - 1;
  readonly #testsByFile = new Map<string, readonly CollectedTest[]>();

  constructor(mutatedFile?: string) {
    this.mutatedFile = mutatedFile;
  }

  /** Returns the tests in a file, whose path begins at the workspace's root. */
  async testsIn(file: string): Promise<readonly CollectedTest[]> {
    const url = `${pathToFileURL(join(root, file)).href}?copy=${this.#number}`;
    const tests = this.#testsByFile.get(file) ?? (await collect(() => import(url)));
    this.#testsByFile.set(file, tests);
    return tests;
  }

  scriptOf(path: string): string {
    // Stryker runs this process in its sandbox, which contains only the instrumented sources.
    const instrumented = join(process.cwd(), relative(root, path));
    if (path === this.mutatedFile) return withoutCoverage(readScript(instrumented));
    const recordsCoverage = this.mutatedFile === undefined && existsSync(instrumented);
    return readScript(recordsCoverage ? instrumented : path);
  }
}

function readScript(path: string): string {
  const script = scripts.get(path) ?? stripTypeScriptTypes(readFileSync(path, "utf8"));
  scripts.set(path, script);
  return script;
}

/** Makes the function that counts the hits of each mutant return at once. */
function withoutCoverage(script: string): string {
  return script.replace(/function stryCov_\w+\(\) \{/, "$& return;");
}
