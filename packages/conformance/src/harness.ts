// The harness of all suites: test declarations for any framework, assertions, deadlines and seeded
// randomness. They are implemented here so that the suites depend on no test framework.
//
// A law is one test of a suite, which every implementation of the port must pass. A session is the
// fixture of one law, such as an open store.

import { codeOf, fullCodeOf, messageOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { CHILD_VARIABLE } from "./child/protocol.ts";
import { type TestFramework, TestPlan } from "./test-plan.ts";

const { object, port, text } = schema;

export type { TestFramework };

/** The body of a test. It receives its fixture, and may return a promise. */
export type Check<Subject> = (subject: Subject) => unknown;

/** Declares a test. */
export type Law<Subject> = (title: string, check: Check<Subject>) => void;

/** The functions that declare the tests of one adapter. */
export type Suite<Options, Session> = {
  readonly options: Options;
  /** Puts the tests that `declare` declares under a common title. */
  readonly group: (title: string, declare: () => void) => void;
  /** Declares a test that receives a new session. */
  readonly law: Law<Session>;
  /** Declares a test without a session. */
  readonly test: Law<void>;
  /** Like `law`, but the case does not apply if `reason` is defined. */
  readonly lawUnless: (reason: string | undefined) => Law<Session>;
  /** Like `test`, but the case does not apply if `reason` is defined. */
  readonly testUnless: (reason: string | undefined) => Law<void>;
  /**
   * Declares a test that receives an optional part of the setup instead of a session. If the part
   * is undefined, the case does not apply, for the reason `missing`.
   */
  readonly lawWith: <Part>(part: Part | undefined, missing: string) => Law<Part>;
  /** Reports a guarantee that a test could not check. The text completes "Not checked: ". */
  readonly notChecked: (text: string) => void;
};

/**
 * Declares the suite of a port.
 *
 * @throws QuorateError `QUORATE_ARGUMENT_INVALID` if the framework or the options are not valid.
 */
export function declareSuite<Options extends { readonly name: string }, Session>(
  framework: TestFramework,
  contract: {
    port: string;
    options: Options;
    /** Creates a session, runs `check` with it, and closes the session. */
    inSession(check: Check<Session>, title: string): unknown;
    /** Called after each test, even after a failure, unless another test is still running. */
    cleanUp?: () => Promise<void>;
  },
  declare: (suite: Suite<Options, Session>) => void,
): void {
  const { options } = contract;
  checkArgument(port("a test framework", "describe", "test"), "framework", framework);
  checkArgument(object({ name: text }), "options", options);
  assertThat(
    globalThis.process?.env[CHILD_VARIABLE] === undefined,
    "the `module` of a setup declares no tests, because each child process would run them again",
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
  plan.listOmitted(`Not checked for ${options.name}, of the ${contract.port} contract:`);
}

/** The failure of an assertion, as opposed to an error of the adapter. */
export class BrokenRule extends Error {}

/**
 * Fails unless the condition holds. `expectation` is a sentence such as "the write resolves after
 * the one before it".
 */
export function assertThat(condition: boolean, expectation: string): asserts condition {
  if (!condition) throw new BrokenRule(`Expected: ${expectation}`);
}

/**
 * Fails unless the values are deeply equal. A property whose value is undefined counts as absent.
 */
export function assertEqual(actual: unknown, expected: unknown, what: string): void {
  const difference = findDifference(actual, expected, what);
  if (difference !== undefined) throw new BrokenRule(difference);
}

/** Fails unless the promise rejects with an error with this code. Returns the error. */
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

/** Fails unless the call throws an error with this code. */
export function assertThrows(call: () => unknown, code: string, what: string): void {
  try {
    call();
  } catch (error) {
    assertCode(error, code, what);
    return;
  }
  throw new Error(`Expected: ${what} throws ${code}, but it returned`);
}

/** Accepts any reason, unless `code` has the form `CODE/reason`. */
export function hasCode(error: unknown, code: string): boolean {
  return codeOf(error) === code || fullCodeOf(error) === code;
}

/** Fails unless the error has this code. */
export function assertCode(cause: unknown, code: string, what: string): void {
  if (hasCode(cause, code)) return;
  const actual = fullCodeOf(cause) || `without a code: ${String(cause)}`;
  throw new Error(`Expected: ${what} fails with ${code}, but the failure was ${actual}`, { cause });
}

/** Returns the reason if the promise rejects, and undefined if it resolves. */
export async function failureOf(
  promise: Promise<unknown>,
): Promise<{ readonly reason: unknown } | undefined> {
  const [result] = await Promise.allSettled([promise]);
  return result.status === "rejected" ? result : undefined;
}

/** Closes the store if `load` fails, because it may hold a lock or a thread even then. */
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
 * Marks a promise that the test awaits later. If the test fails before that, a rejection of the
 * promise is not reported as unhandled.
 */
export function inFlight<Value>(promise: Promise<Value>): Promise<Value> {
  promise.catch(() => undefined);
  return promise;
}

/**
 * Returns the value of the promise. Fails after the deadline, which is measured as in `eventually`.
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
 * Polls until the condition holds, and fails after the deadline. Only the intended pauses count
 * towards the deadline, so a test gets more time on a busy machine.
 */
export async function eventually(
  condition: () => boolean,
  what: string,
  deadlineMs = 4000,
): Promise<void> {
  for (let waitedMs = 0; !condition(); waitedMs += 2) {
    if (waitedMs > deadlineMs) throw new Error(`Expected within ${deadlineMs} ms: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

/** Returns the whole numbers from `first` to `last`, both inclusive. */
export function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}

/** Returns a copy with one bit flipped. */
export function withFlippedBit(bytes: Uint8Array, bit: number): Uint8Array {
  const flipped = new Uint8Array(bytes);
  flipped[bit >>> 3] = (flipped[bit >>> 3] ?? 0) ^ (1 << (bit & 7));
  return flipped;
}

/** A seeded pseudo-random number generator. */
export class SeededRandom {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** Returns a number from 0 (inclusive) to 1 (exclusive). The algorithm is mulberry32. */
  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  /** Returns a whole number from `minimum` to `maximum`, both inclusive. */
  integer(minimum: number, maximum: number): number {
    return minimum + Math.floor(this.next() * (maximum - minimum + 1));
  }

  /** Returns true with this probability. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  pick<Value>(values: readonly Value[]): Value {
    const value = values[this.integer(0, values.length - 1)];
    assertThat(value !== undefined, "there is a value to pick");
    return value;
  }

  bytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.integer(0, 255));
  }
}

/**
 * Runs a randomised test body for `runs` seeds, beginning with `seed`. A failure names the seed
 * that reproduces it.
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

/** The suites compare hundreds of megabytes, and `every` takes several times as long. */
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
