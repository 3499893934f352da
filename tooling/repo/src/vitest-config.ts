// The Vitest configuration shared by all packages, with one project per test tier. Most tiers
// import the other packages' source directly, so you don't need to build before running them.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { TestUserConfig, ViteUserConfig } from "vitest/config";
import { shareCompileCache } from "./compile-cache.ts";
import { ReporterWithErrors } from "./reporter.ts";
import { seedOfRun } from "./seeds.ts";
import { reportPath, type Tier, tierOfTask, tiers } from "./tiers.ts";

/**
 * Overrides for Vitest's `test` settings. They apply to every tier, unless they're nested under a
 * tier's name.
 */
type Overrides = TestUserConfig & Partial<Readonly<Record<Tier["name"], TestUserConfig>>>;

/** The tier being run, if Vitest was started by Turbo. */
const turboTier =
  "TURBO_HASH" in process.env ? tierOfTask(process.env["npm_lifecycle_event"]) : undefined;

shareCompileCache();

// Stop the AWS SDK from asking the EC2 metadata service for this host's region and credentials.
process.env["AWS_EC2_METADATA_DISABLED"] = "true";

// Use a fixed seed so that a given commit always gets the same result. Set QUORATE_SEED to try
// other random inputs.
process.env["QUORATE_SEED"] = String(seedOfRun());
const setupFiles = [resolve(import.meta.dirname, "compare-bytes.ts")];
if (existsSync("node_modules/fast-check")) {
  setupFiles.push(resolve(import.meta.dirname, "seed-properties.ts"));
}

// Leave out the "module" condition, because some packages (such as the AWS SDK) use it for files
// that only bundlers can load.
const builtConditions = ["node", "development|production"];
const sourceConditions = ["quorate-source", ...builtConditions];

/** A last-resort timeout for tests that hang. Waits for a specific condition time out sooner. */
const hangMs = 600_000;
/**
 * The timeout for `expect.poll`. It's generous because tests can run many times slower on a busy
 * host.
 */
const conditionMs = 60_000;

/**
 * Overrides for tests that have to be loaded by Vite, because they use JSX or need a second copy of
 * a module.
 */
export const loadedByVite: TestUserConfig = { experimental: { viteModuleRunner: true } };

/**
 * Overrides for tests that call `gc()` and expect a particular object to be collected.
 *
 * V8 normally optimizes functions on background threads, and a pending job keeps the closure and
 * everything it references alive. On a busy host, that can make an unreachable object survive
 * several collections. The flag has to be passed on the command line because V8 only reads it at
 * startup.
 */
export const exactGarbageCollection: TestUserConfig = {
  execArgv: ["--expose-gc", "--no-concurrent-recompilation"],
};

/**
 * Overrides for CPU-bound tests. Timeouts are disabled so that these tests can't fail just because
 * the host is slow.
 */
export const onlyComputing: TestUserConfig = { testTimeout: 0, hookTimeout: 0 };

/**
 * The test tiers that run against the built packages instead of the source. Threads and child
 * processes started by these tests run the same files that users install, and they also start much
 * faster than they would from source.
 */
const builtTiers: readonly Tier["name"][] = ["e2e", "deep", "deploy"];

const settingsOfTier: Readonly<Record<Tier["name"], TestUserConfig>> = {
  fast: {},
  slow: {},
  lint: onlyComputing,
  // End-to-end tests can modify their own process, and a single file starts enough child processes
  // to saturate the host.
  e2e: { isolate: true, fileParallelism: false },
  search: {
    ...onlyComputing,
    setupFiles: [resolve(import.meta.dirname, "time-limit/setup.ts"), ...setupFiles],
  },
  deep: onlyComputing,
  // Deployment tests need longer timeouts, because they build images and may start a container on
  // every poll.
  deploy: {
    fileParallelism: false,
    testTimeout: 2 * hangMs,
    expect: { poll: { timeout: 3 * conditionMs, interval: 1000 } },
  },
};

/** Returns the Vitest configuration for a package. */
export function packageTests(given: Overrides = {}): ViteUserConfig {
  const { fast, slow, lint, e2e, search, deep, deploy, coverage = {}, ...overrides } = given;
  const ofTier = { fast, slow, lint, e2e, search, deep, deploy };
  const projects = tiers.map((tier) => {
    const settings = { ...overrides, ...ofTier[tier.name] };
    return { ...projectOf(tier, settings), extends: false };
  });
  return { test: { projects, coverage, ...(turboTier && reportingOf(turboTier)) } };
}

function projectOf(tier: Tier, overrides: TestUserConfig): ViteUserConfig {
  const otherTiers = tiers.filter((other) => other !== tier && other.name !== "fast");
  const isBuilt = builtTiers.includes(tier.name);
  // Vitest passes these conditions on to Node.js.
  const conditions = isBuilt ? builtConditions : sourceConditions;
  return {
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    // Setup files run in a separate environment that doesn't inherit the settings above.
    environments: { __vitest__: { resolve: { conditions } } },
    test: {
      name: tier.name,
      include: [`test/**/*${tier.suffix}`],
      exclude: otherTiers.map(({ suffix }) => `**/*${suffix}`),
      sequence: { groupOrder: tiers.indexOf(tier) },
      // Let Node.js load the source directly, which is faster than having Vite transform it for
      // every test file.
      experimental: { viteModuleRunner: false, nodeLoader: false },
      // For most test files, reloading the source would take longer than running the tests.
      isolate: false,
      // Leave some cores free, because Turbo tests several packages in parallel.
      maxWorkers: "50%",
      setupFiles,
      allowOnly: false,
      testTimeout: hangMs,
      hookTimeout: hangMs,
      expect: { poll: { timeout: conditionMs } },
      ...settingsOfTier[tier.name],
      ...overrides,
      ...(isBuilt && afterBuilding(overrides)),
    },
  };
}

function afterBuilding({ globalSetup = [] }: TestUserConfig): TestUserConfig {
  const build = resolve(import.meta.dirname, "build-first.ts");
  return { globalSetup: [build, globalSetup].flat(), env: { QUORATE_BUILT: "true" } };
}

/**
 * Keeps console output to a minimum, and writes the JSON report that's used for the final summary.
 */
function reportingOf(tier: Tier): TestUserConfig {
  return { reporters: ["minimal", new ReporterWithErrors({ outputFile: reportPath(tier) })] };
}
