// The one vitest configuration: packages resolve each other's sources, so that no test needs a build,
// and every run leaves its counts in reports/vitest.json for the summary.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { defineConfig, type ViteUserConfig } from "vitest/config";

// Node keeps compiled modules here. Tests start hundreds of processes and threads from TypeScript sources, and most of their
// time would be spent on removing the types again.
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

/** Ends a test that hangs. Conditions that a test awaits have shorter deadlines, with a message. */
const hangMs = 600_000;
/** Default of `expect.poll`: a busy machine needs a multiple of what an idle one does. */
const conditionMs = 60_000;

/** Overrides for tests that need Vite to load their modules: with JSX or a plugin, for coverage, or a second time. */
export const loadedByVite: ViteUserConfig["test"] = { experimental: { viteModuleRunner: true } };

/**
 * The configuration of tests that only compute, in virtual time or none: a slow machine makes them slow, never red.
 * `overrides` go into vitest's `test` section.
 */
export function computingTests(overrides: ViteUserConfig["test"] = {}): ViteUserConfig {
  // They change nothing outside of themselves, so that the files of a package can share their processes.
  return packageTests({ testTimeout: 0, hookTimeout: 0, isolate: false, ...overrides });
}

/** The configuration of tests with processes, sockets or files; `overrides` go into vitest's `test` section. */
export function packageTests(overrides: ViteUserConfig["test"] = {}): ViteUserConfig {
  return defineConfig({
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    // Set-up files run in an environment of vitest's own, which does not take over the settings above.
    environments: { __vitest__: { resolve: { conditions } } },
    test: {
      include: ["test/**/*.test.ts"],
      reporters: ["default", ["json", { outputFile: "reports/vitest.json" }]],
      // Node loads the sources itself and shares their compiled code, which saves transforming them for each test file.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      execArgv: ["--conditions=quorate-source"],
      setupFiles,
      allowOnly: false,
      testTimeout: hangMs,
      hookTimeout: hangMs,
      expect: { poll: { timeout: conditionMs } },
      ...overrides,
    },
  });
}
