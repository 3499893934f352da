// The settings of vitest that all packages share. Packages import each other's sources, so no test
// needs a build. Every run writes its counts to reports/vitest.json for the summary.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { defineConfig, type ViteUserConfig } from "vitest/config";

// Node caches compiled modules here. Tests start hundreds of processes and threads from TypeScript
// sources, and each would otherwise spend most of its time on stripping the types.
process.env["NODE_COMPILE_CACHE"] ??= resolve(
  import.meta.dirname,
  "../../../node_modules/.cache/quorate/compiled",
);

// The same commit gives the same result. Another seed tries other random inputs.
process.env["QUORATE_SEED"] ??= "1";
const setupFiles = existsSync("node_modules/fast-check")
  ? [resolve(import.meta.dirname, "seed-properties.ts")]
  : [];

const conditions = ["quorate-source", "module", "node", "development|production"];
const execArgv = ["--conditions=quorate-source"];

/** Ends a test that hangs. A condition that a test awaits has a shorter deadline. */
const hangMs = 600_000;
/** The deadline of `expect.poll`. It is long, because a busy machine is many times slower. */
const conditionMs = 60_000;

/** Overrides for tests whose modules Vite must load: for JSX, or for a second copy of a module. */
export const loadedByVite: ViteUserConfig["test"] = { experimental: { viteModuleRunner: true } };

/**
 * Overrides for tests that call `gc()` and expect that a particular object is collected.
 *
 * V8 normally optimises functions on background threads. Such a job keeps a closure alive, with
 * everything that the closure refers to, until a thread has finished the job. On a busy machine, a
 * dropped object would survive several collections. V8 reads this flag only when it starts.
 */
export const exactGarbageCollection: ViteUserConfig["test"] = {
  execArgv: [...execArgv, "--expose-gc", "--no-concurrent-recompilation"],
};

/**
 * Overrides that let all files but the `isolated` ones share their processes. Loading the sources
 * again takes longer than the tests of most files. `overrides` apply to both kinds of file.
 */
export function sharedProcessesExcept(
  isolated: string[],
  overrides: ViteUserConfig["test"] = {},
): ViteUserConfig["test"] {
  const shared = packageTests({ ...overrides, name: "shared", exclude: isolated, isolate: false });
  const alone = packageTests({ ...overrides, name: "isolated", include: isolated });
  return { projects: [shared, alone].map((project) => ({ ...project, extends: false })) };
}

/**
 * Returns the configuration for tests that only compute. They have no time limit, so a slow machine
 * cannot fail them. `overrides` go into vitest's `test` section.
 */
export function computingTests(overrides: ViteUserConfig["test"] = {}): ViteUserConfig {
  // These tests change no global state, so the files of a package can share their processes.
  return packageTests({ testTimeout: 0, hookTimeout: 0, isolate: false, ...overrides });
}

/**
 * Returns the configuration for tests with processes, sockets or files. `overrides` go into
 * vitest's `test` section.
 */
export function packageTests(overrides: ViteUserConfig["test"] = {}): ViteUserConfig {
  return defineConfig({
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    // Set-up files run in a separate environment, which does not inherit the settings above.
    environments: { __vitest__: { resolve: { conditions } } },
    test: {
      include: ["test/**/*.test.ts"],
      reporters: ["default", ["json", { outputFile: "reports/vitest.json" }]],
      // Node loads the sources directly, which is faster than transforming them for each test file.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      execArgv,
      setupFiles,
      allowOnly: false,
      testTimeout: hangMs,
      hookTimeout: hangMs,
      expect: { poll: { timeout: conditionMs } },
      ...overrides,
    },
  });
}
