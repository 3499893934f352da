// Configures and runs Stryker. Only copies of the source files are mutated, so the workspace is
// never modified.

import { globSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { MutantResult } from "@stryker-mutator/api/core";
import { Stryker } from "@stryker-mutator/core";
import type { LoadedOptions } from "./runner/plugin.ts";
import type { Target } from "./targets.ts";

/** Loosely typed because Stryker declares its log levels as a const enum, which we can't import. */
const QUIET: Record<string, unknown> = { logLevel: "error" };

type Limits = {
  readonly concurrency: number;
  /** A mutant's tests time out after twice their normal duration plus this margin. */
  readonly spareMs?: number;
};

/** Returns the result for every mutant in `files`. Must be called from the workspace root. */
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
    // Recycle the test processes periodically. Modules are never unloaded, so the copies made for
    // static mutants would eventually fill the heap.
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
