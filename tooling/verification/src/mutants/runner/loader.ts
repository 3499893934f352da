// Loads test files from the workspace, along with the source files that Stryker has instrumented.
//
// The loader can create independent copies of the module graph by appending "?copy=N" to each URL.
// Instrumented code is slow, so a copy used for testing mutants contains only one instrumented
// file. A mutation in a constant only takes effect when its module is loaded, so each of those
// static mutants needs a fresh copy.

import { existsSync, readFileSync } from "node:fs";
import { registerHooks, stripTypeScriptTypes } from "node:module";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { root } from "@quorate/repo/workspace";
import { type CollectedTest, collect } from "./vitest.ts";

const COLLECTOR = import.meta.resolve("./vitest.ts");
const MARK = /\?copy=(\d+)$/;

const copies: Copy[] = [];
/**
 * Caches each file's JavaScript, since type stripping would otherwise dominate a copy's load time.
 */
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

/** An independent copy of the tests and all the TypeScript modules they import. */
export class Copy {
  /**
   * The only file to instrument. If undefined, all instrumented files are used and record coverage.
   */
  readonly mutatedFile: string | undefined;
  readonly #number = copies.push(this) - 1;
  readonly #testsByFile = new Map<string, readonly CollectedTest[]>();

  constructor(mutatedFile?: string) {
    this.mutatedFile = mutatedFile;
  }

  /** Returns the tests declared in `file`, which is a path relative to the workspace root. */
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

/** Turns Stryker's coverage counter into a no-op, since coverage is only needed in the dry run. */
function withoutCoverage(script: string): string {
  return script.replace(/function stryCov_\w+\(\) \{/, "$& return;");
}
