// The settings of vitest that all packages share. Each tier is a project. Packages import each
// other's sources, so the tests of one package need no build.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { TestUserConfig, ViteUserConfig } from "vitest/config";
import { shareCompileCache } from "./compile-cache.ts";
import { ReporterWithErrors } from "./reporter.ts";
import { reportPath, type Tier, tierOfTask, tiers } from "./tiers.ts";

/** Settings for the `test` section of all tiers. Those under a tier's name apply only to it. */
type Overrides = TestUserConfig & {
  readonly e2e?: TestUserConfig;
  readonly deploy?: TestUserConfig;
};

/** The tier that this run is for, if turbo has started it. */
const turboTier =
  "TURBO_HASH" in process.env ? tierOfTask(process.env["npm_lifecycle_event"]) : undefined;

// Turbo builds before this tier, so its tests can use the built service and the built site.
if (turboTier?.name === "e2e") process.env["QUORATE_BUILT"] = "true";

shareCompileCache();

// The same commit gives the same result. Another seed tries other random inputs.
process.env["QUORATE_SEED"] ??= "1";
const setupFiles = [resolve(import.meta.dirname, "compare-bytes.ts")];
if (existsSync("node_modules/fast-check")) {
  setupFiles.push(resolve(import.meta.dirname, "seed-properties.ts"));
}

// Without "module": it selects files that only bundlers can load, for example in the AWS SDK.
const conditions = ["quorate-source", "node", "development|production"];
const execArgv = ["--conditions=quorate-source"];

/** Ends a test that hangs. A condition that a test awaits has a shorter deadline. */
const hangMs = 600_000;
/** The deadline of `expect.poll`. It is long, because a busy machine is many times slower. */
const conditionMs = 60_000;

/** Overrides for tests whose modules Vite must load: for JSX, or for a second copy of a module. */
export const loadedByVite: TestUserConfig = { experimental: { viteModuleRunner: true } };

/**
 * Overrides for tests that call `gc()` and expect that a particular object is collected.
 *
 * V8 normally optimises functions on background threads. Such a job keeps a closure alive, with
 * everything that the closure refers to, until a thread has finished the job. On a busy machine, a
 * dropped object would survive several collections. V8 reads this flag only when it starts.
 */
export const exactGarbageCollection: TestUserConfig = {
  execArgv: [...execArgv, "--expose-gc", "--no-concurrent-recompilation"],
};

/** Overrides for tests that only compute. Without a time limit, no slow machine can fail them. */
export const onlyComputing: TestUserConfig = { testTimeout: 0, hookTimeout: 0 };

const settingsOfTier: Readonly<Record<Tier["name"], TestUserConfig>> = {
  fast: {},
  lint: onlyComputing,
  // These files may change their process, and each starts enough processes to occupy the machine.
  e2e: { isolate: true, fileParallelism: false },
  search: onlyComputing,
  deep: onlyComputing,
  // A test builds images, and each look at a condition may start a container.
  deploy: {
    fileParallelism: false,
    testTimeout: 2 * hangMs,
    expect: { poll: { timeout: 3 * conditionMs, interval: 1000 } },
  },
};

/** Returns the configuration of a package. */
export function packageTests(given: Overrides = {}): ViteUserConfig {
  const { e2e, deploy, coverage = {}, ...overrides } = given;
  const ofTier: Readonly<Record<string, TestUserConfig | undefined>> = { e2e, deploy };
  const projects = tiers.map((tier) => {
    const settings = { ...overrides, ...ofTier[tier.name] };
    return { ...projectOf(tier, settings), extends: false };
  });
  return { test: { projects, coverage, ...(turboTier && reportingOf(turboTier)) } };
}

function projectOf(tier: Tier, overrides: TestUserConfig): ViteUserConfig {
  const otherTiers = tiers.filter((other) => other !== tier && other.name !== "fast");
  return {
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    // Set-up files run in a separate environment, which does not inherit the settings above.
    environments: { __vitest__: { resolve: { conditions } } },
    test: {
      name: tier.name,
      include: [`test/**/*${tier.suffix}`],
      exclude: otherTiers.map(({ suffix }) => `**/*${suffix}`),
      sequence: { groupOrder: tiers.indexOf(tier) },
      // Node loads the sources directly, which is faster than transforming them for each test file.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      // Loading the sources again would take longer than the tests of most files.
      isolate: false,
      // Turbo tests several packages at once.
      maxWorkers: "50%",
      execArgv,
      setupFiles,
      allowOnly: false,
      testTimeout: hangMs,
      hookTimeout: hangMs,
      expect: { poll: { timeout: conditionMs } },
      ...settingsOfTier[tier.name],
      ...overrides,
    },
  };
}

/** Prints little more than the failures, and writes the report that the last line sums up. */
function reportingOf(tier: Tier): TestUserConfig {
  return { reporters: ["minimal", new ReporterWithErrors({ outputFile: reportPath(tier) })] };
}
