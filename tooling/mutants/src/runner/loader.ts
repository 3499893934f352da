// Loads test files from the workspace, together with the sources that Stryker has instrumented.
//
// A mutant of a constant acts only while its module loads. So the loader can make any number of
// copies of all modules. The URLs of a copy's modules end in "?copy=N".

import { existsSync, readFileSync } from "node:fs";
import { registerHooks, stripTypeScriptTypes } from "node:module";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { root } from "../../../checks/src/workspace.ts";
import { collect, type CollectedTest } from "./vitest.ts";

const COLLECTOR = import.meta.resolve("./vitest.ts");
const MARK = /\?copy=\d+$/;

/** The JavaScript of each file. Stripping the types would be most of the work for each copy. */
const scripts = new Map<string, string>();
let copyCount = 0;

registerHooks({
  resolve(specifier, context, next) {
    const mark = MARK.exec(context.parentURL ?? "")?.[0];
    if (mark === undefined) return next(specifier, context);
    if (specifier === "vitest") return { url: COLLECTOR, shortCircuit: true };
    const resolved = next(specifier, context);
    return resolved.url.endsWith(".ts") ? { ...resolved, url: resolved.url + mark } : resolved;
  },
  load(url, context, next) {
    if (!MARK.test(url)) return next(url, context);
    const path = fileURLToPath(url);
    const source = scripts.get(path) ?? readScript(path);
    scripts.set(path, source);
    return { format: "module", source, shortCircuit: true };
  },
});

/** Stryker runs this process in its sandbox, which contains only the instrumented sources. */
function readScript(path: string): string {
  const instrumented = join(process.cwd(), relative(root, path));
  return stripTypeScriptTypes(readFileSync(existsSync(instrumented) ? instrumented : path, "utf8"));
}

/** One copy of the tests and of all TypeScript that they import. */
export class Copy {
  readonly #number = ++copyCount;
  readonly #testsByFile = new Map<string, readonly CollectedTest[]>();

  /** Returns the tests in a file, whose path begins at the workspace's root. */
  async testsIn(file: string): Promise<readonly CollectedTest[]> {
    const url = `${pathToFileURL(join(root, file)).href}?copy=${this.#number}`;
    const tests = this.#testsByFile.get(file) ?? (await collect(() => import(url)));
    this.#testsByFile.set(file, tests);
    return tests;
  }
}
