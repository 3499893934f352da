// A Stryker test runner that keeps the tests loaded between mutants. Stryker's own Vitest runner
// starts a new worker for every mutant, which takes far longer than most of our tests do.

import { INSTRUMENTER_CONSTANTS, type InstrumenterContext } from "@stryker-mutator/api/core";
import { commonTokens, declareClassPlugin, PluginKind, tokens } from "@stryker-mutator/api/plugin";
import {
  type DryRunResult,
  DryRunStatus,
  type MutantRunOptions,
  type MutantRunResult,
  MutantRunStatus,
  type TestResult,
  type TestRunner,
  TestStatus,
} from "@stryker-mutator/api/test-runner";
import { configureGlobal } from "fast-check";
import { failureOf } from "./attempt.ts";
import { Copy } from "./loader.ts";
import type { CollectedTest } from "./vitest.ts";

/** The `loaded` option: which test files to run, and title substrings of the tests to skip. */
export type LoadedOptions = {
  readonly files: readonly string[];
  readonly omittedTitles: readonly string[];
};

/**
 * Allows fields to be set to undefined, because `delete` would slow down all access to the object.
 */
type Unsettable<T> = { [Key in keyof T]: T[Key] | undefined };

/** The global that instrumented code uses to look up the active mutant and record coverage. */
const context: Unsettable<InstrumenterContext> = {};
Object.assign(globalThis, { [INSTRUMENTER_CONSTANTS.NAMESPACE]: context });

// Fix the seed. Otherwise a property test could catch a mutant in one run and miss it in the next.
configureGlobal({ seed: 1 });

/** Identifies a test by its file and its index within that file, for example "log.test.ts#3". */
type TestId = string;

class LoadedTestRunner implements TestRunner {
  static readonly inject = tokens(commonTokens.options);
  readonly #files: readonly string[];
  readonly #omittedTitles: readonly string[];
  /** The modules shared by all mutants of one file. They must be loaded with no mutant active. */
  #shared = new Copy();
  /** How long each test has run since it last caught a mutant, used to decide the test order. */
  readonly #wastedMs = new Map<TestId, number>();
  /** The number of dry runs and mutant runs that this process has started. */
  #runs = 0;

  constructor(options: Record<string, unknown>) {
    const { files, omittedTitles } = options["loaded"] as LoadedOptions;
    this.#files = files;
    this.#omittedTitles = omittedTitles;
  }

  capabilities() {
    return { reloadEnvironment: true };
  }

  async dryRun(): Promise<DryRunResult> {
    this.#runs += 1;
    const tests: TestResult[] = [];
    for (const { id, title, run } of await this.#allTests()) {
      const start = performance.now();
      context.currentTestId = id;
      const failureMessage = await failureOf(run);
      context.currentTestId = undefined;
      const test = { id, name: `${fileOf(id)}: ${title}`, timeSpentMs: performance.now() - start };
      if (failureMessage === undefined) tests.push({ ...test, status: TestStatus.Success });
      else tests.push({ ...test, status: TestStatus.Failed, failureMessage });
    }
    return { status: DryRunStatus.Complete, tests, mutantCoverage: coverage() };
  }

  async mutantRun(options: MutantRunOptions): Promise<MutantRunResult> {
    this.#runs += 1;
    const { fileName } = options.activeMutant;
    if (this.#shared.mutatedFile !== fileName) this.#shared = new Copy(fileName);
    const copy = options.mutantActivation === "static" ? new Copy(fileName) : this.#shared;
    const ids = options.testFilter ?? (await this.#allTests()).map(({ id }) => id);
    // Start with tests that caught a mutant recently, as they're likely to catch nearby ones too.
    const ordered = ids.toSorted((a, b) => this.#wasteOf(a) - this.#wasteOf(b));
    for (const [count, id] of ordered.entries()) {
      const failureMessage = await this.#runWithMutant(copy, id, options);
      if (failureMessage === undefined) continue;
      if (!(await this.#passesWithoutMutant(id))) continue;
      this.#wastedMs.set(id, -1);
      const nrOfTests = count + 1;
      return { status: MutantRunStatus.Killed, killedBy: [id], failureMessage, nrOfTests };
    }
    return { status: MutantRunStatus.Survived, nrOfTests: ids.length };
  }

  async #runWithMutant(copy: Copy, id: TestId, { activeMutant, hitLimit }: MutantRunOptions) {
    await this.#shared.testsIn(fileOf(id));
    const start = performance.now();
    Object.assign(context, { activeMutant: activeMutant.id, hitCount: 0, hitLimit });
    const failure = await failureOf(() => runTest(copy, id));
    context.activeMutant = undefined;
    this.#wastedMs.set(id, this.#wasteOf(id) + performance.now() - start);
    return failure;
  }

  /** Reruns a failed test without the mutant, to confirm that the mutant caused the failure. */
  async #passesWithoutMutant(id: TestId): Promise<boolean> {
    const passes = async () => (await failureOf(() => runTest(this.#shared, id))) === undefined;
    if (await passes()) return true;
    // An earlier run may have corrupted this process. Exit so that Stryker retries the mutant in a
    // fresh one.
    if (this.#runs > 1) process.exit(1);
    // The mutant itself may have corrupted module-level state, so reload the modules and retry.
    this.#shared = new Copy(this.#shared.mutatedFile);
    return await passes();
  }

  #wasteOf(id: TestId): number {
    return this.#wastedMs.get(id) ?? 0;
  }

  async #allTests(): Promise<readonly (CollectedTest & { readonly id: TestId })[]> {
    const all = [];
    for (const file of this.#files) {
      const tests = await this.#shared.testsIn(file);
      all.push(...tests.map((test, index) => ({ ...test, id: `${file}#${index}` })));
    }
    return all.filter(({ title }) => !this.#omittedTitles.some((part) => title.includes(part)));
  }
}

function fileOf(id: TestId): string {
  return id.slice(0, id.lastIndexOf("#"));
}

async function runTest(copy: Copy, id: TestId): Promise<void> {
  const tests = await copy.testsIn(fileOf(id));
  await tests[Number(id.slice(id.lastIndexOf("#") + 1))]?.run();
}

/**
 * Returns the recorded coverage. Static mutants are expensive because each one reloads all modules,
 * so a mutant is only reported as static if no test reaches it.
 */
function coverage() {
  const { static: whileLoading = {}, perTest = {} } = context.mutantCoverage ?? {};
  const inTests = new Set(Object.values(perTest).flatMap((hits) => Object.keys(hits)));
  const onlyWhileLoading = Object.entries(whileLoading).filter(([id]) => !inTests.has(id));
  return { static: Object.fromEntries(onlyWhileLoading), perTest };
}

export const strykerPlugins = [
  declareClassPlugin(PluginKind.TestRunner, "loaded", LoadedTestRunner),
];

export const strykerValidationSchema = { properties: { loaded: { type: "object" } } };
