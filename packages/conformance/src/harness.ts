// The test harness shared by all suites. It provides test registration, assertions, deadlines and
// seeded randomness, so that the suites don't depend on any particular test framework.
//
// In this package, a *law* is a test that every implementation of an interface must pass, and a
// *session* is the fixture for one test, such as an open store.

import { codeOf, fullCodeOf, messageOf } from "@quorate/contracts";
import { checkArgument, checkRuntime, schema } from "@quorate/contracts/adapter-kit";
import { CHILD_VARIABLE } from "./child/protocol.ts";
import { type TestFramework, TestPlan } from "./test-plan.ts";

const { object, port, text } = schema;

export type { TestFramework };

/** A test body, which receives its fixture and may be async. */
export type Check<Subject> = (subject: Subject) => unknown;

/** Registers a test. */
export type Law<Subject> = (title: string, check: Check<Subject>) => void;

/** The functions that a suite uses to register its tests for one adapter. */
export type Suite<Options, Session> = {
  readonly options: Options;
  /** Groups the tests registered by `declare` under a shared title. */
  readonly group: (title: string, declare: () => void) => void;
  /** Registers a test that runs with a new session. */
  readonly law: Law<Session>;
  /** Registers a test that doesn't need a session. */
  readonly test: Law<void>;
  /** Like `law`, but if `reason` is defined, the test is omitted and listed as not checked. */
  readonly lawUnless: (reason: string | undefined) => Law<Session>;
  /** Like `test`, but if `reason` is defined, the test is omitted and listed as not checked. */
  readonly testUnless: (reason: string | undefined) => Law<void>;
  /**
   * Registers a test that depends on an optional setting, which it receives in place of a session.
   * If `part` is undefined, the test is omitted and `missing` is given as the reason.
   */
  readonly lawWith: <Part>(part: Part | undefined, missing: string) => Law<Part>;
  /**
   * Reports a guarantee that the suite couldn't verify. The text is printed after "Not checked for
   * NAME: ".
   */
  readonly notChecked: (text: string) => void;
};

/**
 * Registers the conformance suite for an interface.
 *
 * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if the framework or options are invalid.
 */
export function declareSuite<Options extends { readonly name: string }, Session>(
  framework: TestFramework,
  contract: {
    port: string;
    options: Options;
    /** Creates a session, passes it to `check`, and closes it afterwards. */
    inSession(check: Check<Session>, title: string): unknown;
    /** Runs after each test, whether or not it passed, unless another test is still running. */
    cleanUp?: () => Promise<void>;
  },
  declare: (suite: Suite<Options, Session>) => void,
): void {
  checkRuntime();
  const { options } = contract;
  checkArgument(port("a test framework", "describe", "test"), "framework", framework);
  checkArgument(object({ name: text }), "options", options);
  assertThat(
    globalThis.process?.env[CHILD_VARIABLE] === undefined,
    "the file named by the `module` option doesn't register any tests, because every child " +
      "process would run them again",
  );
  const plan = new TestPlan(framework);
  const omit = (reason: string) => (title: string) => plan.omit({ title, reason });
  let running = 0;
  const test: Law<void> = (title, check) =>
    plan.test(title, async () => {
      running += 1;
      try {
        await check();
      } finally {
        running -= 1;
        if (running === 0) await contract.cleanUp?.();
      }
    });
  const law: Law<Session> = (title, check) => test(title, () => contract.inSession(check, title));
  const suite: Suite<Options, Session> = {
    options,
    group: (title, declareGroup) => plan.group(title, declareGroup),
    law,
    test,
    lawUnless: (reason) => (reason === undefined ? law : omit(reason)),
    testUnless: (reason) => (reason === undefined ? test : omit(reason)),
    lawWith: (part, missing) =>
      part === undefined ? omit(missing) : (title, check) => test(title, () => check(part)),
    notChecked: (gap) => plan.print(`Not checked for ${options.name}: ${gap}`),
  };
  plan.group(`${options.name} satisfies the ${contract.port} contract`, () => declare(suite));
  plan.register();
  plan.listOmitted(`Not checked for ${options.name} (${contract.port} contract):`);
}

/** An assertion failure, as opposed to an error thrown by the adapter. */
export class BrokenRule extends Error {}

/**
 * Asserts that `condition` is true. `expectation` should state the correct behaviour, for example
 * "writes resolve in order".
 */
export function assertThat(condition: boolean, expectation: string): asserts condition {
  if (!condition) throw new BrokenRule(`Expected: ${expectation}`);
}

/** Asserts that two values are deeply equal. Properties set to undefined are treated as absent. */
export function assertEqual(actual: unknown, expected: unknown, what: string): void {
  const difference = findDifference(actual, expected, what);
  if (difference !== undefined) throw new BrokenRule(difference);
}

/** Asserts that the promise rejects with the given error code, and returns the error. */
export async function assertRejects(
  promise: Promise<unknown>,
  code: string,
  what: string,
): Promise<unknown> {
  const failure = await failureOf(promise);
  assertThat(failure !== undefined, `${what} rejects with ${code}, but it resolved`);
  assertCode(failure.reason, code, what);
  return failure.reason;
}

/** Asserts that `call` throws an error with the given code. */
export function assertThrows(call: () => unknown, code: string, what: string): void {
  try {
    call();
  } catch (error) {
    assertCode(error, code, what);
    return;
  }
  throw new Error(`Expected: ${what} throws ${code}, but it didn't throw`);
}

/**
 * Returns true if the error has the given code. The reason is only compared if `code` has the form
 * `CODE/reason`.
 */
export function hasCode(error: unknown, code: string): boolean {
  return codeOf(error) === code || fullCodeOf(error) === code;
}

/** Asserts that the error has the given code. */
export function assertCode(cause: unknown, code: string, what: string): void {
  if (hasCode(cause, code)) return;
  const actual = fullCodeOf(cause) || `an error that has no code: ${String(cause)}`;
  throw new Error(`Expected: ${what} fails with ${code}, but it failed with ${actual}`, { cause });
}

/** Waits for the promise, and returns its rejection reason or undefined if it resolved. */
export async function failureOf(
  promise: Promise<unknown>,
): Promise<{ readonly reason: unknown } | undefined> {
  const [result] = await Promise.allSettled([promise]);
  return result.status === "rejected" ? result : undefined;
}

/**
 * Calls `load`, closing the store if it fails, because even a failed load can leave a lock held or
 * a thread running.
 */
export async function loadOrClose<Loaded>(
  store: { close(): Promise<void> },
  load: () => Promise<Loaded>,
): Promise<Loaded> {
  try {
    return await load();
  } catch (error) {
    await failureOf(store.close());
    throw error;
  }
}

/**
 * Marks a promise that the test will await later, so that it won't cause an unhandled rejection if
 * the test fails first.
 */
export function inFlight<Value>(promise: Promise<Value>): Promise<Value> {
  promise.catch(() => undefined);
  return promise;
}

/**
 * Awaits the promise, but throws if it doesn't settle before the deadline. Time is measured the
 * same way as in `eventually`.
 */
export async function withDeadline<Value>(
  promise: Promise<Value>,
  what: string,
  deadlineMs = 4000,
): Promise<Value> {
  let isSettled = false;
  const settled = promise.finally(() => {
    isSettled = true;
  });
  await Promise.race([settled, eventually(() => isSettled, what, deadlineMs)]);
  return settled;
}

/**
 * Polls until `condition` is true, and throws if the deadline passes first. The deadline counts
 * nominal polling intervals rather than wall-clock time, so tests are given more time on a heavily
 * loaded host.
 */
export async function eventually(
  condition: () => boolean,
  what: string,
  deadlineMs = 4000,
): Promise<void> {
  for (let waitedMs = 0; !condition(); waitedMs += 2) {
    if (waitedMs > deadlineMs) {
      throw new Error(`Timed out after ${deadlineMs} ms. Expected: ${what}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

/** Returns the integers from `first` to `last` inclusive. */
export function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}

/** Returns a copy of `bytes` with the given bit flipped. */
export function withFlippedBit(bytes: Uint8Array, bit: number): Uint8Array {
  const flipped = new Uint8Array(bytes);
  flipped[bit >>> 3] = (flipped[bit >>> 3] ?? 0) ^ (1 << (bit & 7));
  return flipped;
}

/**
 * A deterministic pseudo-random number generator, so that failures can be reproduced from a seed.
 */
export class SeededRandom {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** Returns a number in the range [0, 1), using the mulberry32 algorithm. */
  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  /** Returns an integer between `minimum` and `maximum` inclusive. */
  integer(minimum: number, maximum: number): number {
    return minimum + Math.floor(this.next() * (maximum - minimum + 1));
  }

  /** Returns true with the given probability. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<Value>(values: readonly Value[]): Value {
    const value = values[this.integer(0, values.length - 1)];
    assertThat(value !== undefined, "`pick` is given a non-empty list");
    return value;
  }

  bytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.integer(0, 255));
  }
}

/**
 * Runs a randomized test `runs` times with consecutive seeds, starting from `seed`. If a run fails,
 * the error includes the seed needed to reproduce it.
 */
export async function forEachSeed(
  { seed: firstSeed, runs }: { readonly seed: number; readonly runs: number },
  body: Check<SeededRandom>,
): Promise<void> {
  for (let seed = firstSeed; seed < firstSeed + runs; seed += 1) {
    try {
      await body(new SeededRandom(seed));
    } catch (cause) {
      throw new Error(`Failed with seed ${seed}: ${messageOf(cause)}`, { cause });
    }
  }
}

function findDifference(actual: unknown, expected: unknown, path: string): string | undefined {
  if (Object.is(actual, expected)) return undefined;
  if (actual instanceof Uint8Array && expected instanceof Uint8Array) {
    return areSameBytes(actual, expected)
      ? undefined
      : `${path}: got bytes ${describe(actual)}, expected ${describe(expected)}`;
  }
  if (
    !isRecord(actual) ||
    !isRecord(expected) ||
    Array.isArray(actual) !== Array.isArray(expected)
  ) {
    return `${path}: got ${describe(actual)}, expected ${describe(expected)}`;
  }
  if (Array.isArray(actual) && Array.isArray(expected) && actual.length !== expected.length) {
    return `${path}: got ${actual.length} elements, expected ${expected.length}`;
  }
  for (const key of new Set([...Object.keys(actual), ...Object.keys(expected)])) {
    const difference = findDifference(actual[key], expected[key], `${path}.${key}`);
    if (difference !== undefined) return difference;
  }
  return undefined;
}

/**
 * Uses a plain loop because the suites compare hundreds of megabytes, and `every` is several times
 * slower.
 */
function areSameBytes(actual: Uint8Array, expected: Uint8Array): boolean {
  if (actual.length !== expected.length) return false;
  for (let index = 0; index < actual.length; index += 1) {
    if (actual[index] !== expected[index]) return false;
  }
  return true;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !(value instanceof Uint8Array);
}

function describe(value: unknown): string {
  if (value instanceof Uint8Array) {
    return `[${value.slice(0, 32).join(" ")}${value.length > 32 ? " …" : ""}]`;
  }
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}
