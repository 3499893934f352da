// Runs Stryker. It mutates copies of the sources, so the workspace stays unchanged.

import { globSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { MutantResult } from "@stryker-mutator/api/core";
import { Stryker } from "@stryker-mutator/core";
import type { LoadedOptions } from "./runner/plugin.ts";
import type { Target } from "./targets.ts";

/** Stryker declares its levels as a const enum, which this file cannot import. */
const QUIET: Record<string, unknown> = { logLevel: "error" };

type Limits = {
  readonly concurrency: number;
  /** The time that the tests of a mutant may take beyond twice their normal time. */
  readonly spareMs?: number;
};

/** Returns the result of each mutant in `files`. The working directory must be the root. */
export async function mutate(
  files: readonly string[],
  { tests, omittedTests, omittedTitles }: Target,
  { concurrency, spareMs = 6000 }: Limits,
): Promise<readonly MutantResult[]> {
  using sandbox = mkdtempDisposableSync(join(tmpdir(), "quorate-mutants-"));
  const testFiles = globSync([...tests], { cwd: root, exclude: [...omittedTests] });
  const stryker = new Stryker({
    mutate: [...files],
    ignorePatterns: ["**", ...files.map((file) => `!${file}`)],
    tempDirName: sandbox.path,
    symlinkNodeModules: false,
    disableTypeChecks: false,
    plugins: [join(import.meta.dirname, "runner/plugin.ts")],
    testRunner: "loaded",
    loaded: { files: testFiles.toSorted(), omittedTitles } satisfies LoadedOptions,
    testRunnerNodeArgs: [
      "--conditions=quorate-source",
      "--max-old-space-size=2048",
      "--no-warnings",
      "--expose-gc",
      "--no-concurrent-recompilation",
    ],
    // A module is never unloaded, so the copies for static mutants would fill the heap.
    maxTestRunnerReuse: 500,
    timeoutFactor: 2,
    timeoutMS: spareMs,
    dryRunTimeoutMinutes: 30,
    concurrency,
    reporters: [],
    ...QUIET,
  });
  return await stryker.runMutationTest();
}
