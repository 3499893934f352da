// Helpers for the suites: test declarations for any framework, assertions, seeded randomness, and waiting with deadlines.
// They are implemented here because this package has no dependencies.

import { codeOf } from "../errors.ts";
import { checkArgument, object, port, text } from "../shape.ts";

/** The body of a test. The test fails if it throws or rejects. */
export type TestBody = () => Promise<void> | void;

/** `test` of vitest, node:test or jest. */
export type TestFunction = {
  (title: string, body: TestBody): unknown;
  readonly skip: (title: string, body: TestBody) => unknown;
};

/** The functions that declare a suite. Pass `{ describe, test }` of vitest, node:test or jest. */
export type TestFramework = {
  readonly describe: (title: string, body: () => void) => unknown;
  readonly test: TestFunction;
};

/** Declares the suite of a port for the adapter in `options`. Throws `QUORATE_ARGUMENT_INVALID`. */
export function declareSuite(
  framework: TestFramework,
  suite: { readonly port: string; readonly options: { readonly name: string } },
  body: () => void,
): void {
  checkArgument(port("a test framework", "describe", "test"), "framework", framework);
  checkArgument(object({ name: text }), "options", suite.options);
  framework.describe(`${suite.options.name} satisfies the ${suite.port} contract`, body);
}

/** Declares a test that is skipped, with the reason, so that an unchecked guarantee does not look like a verified one. */
export function skipTest(framework: TestFramework, facts: { readonly title: string; readonly reason: string }): void {
  framework.test.skip(`${facts.title} (skipped: ${facts.reason})`, () => {});
}

/** Fails unless the condition holds. `expectation` is a sentence such as "the write resolves after the one before it". */
export function assertThat(condition: boolean, expectation: string): asserts condition {
  if (!condition) throw new Error(`Expected: ${expectation}`);
}

/** Fails unless both are deeply equal. A property whose value is undefined counts as absent. */
export function assertEqual(actual: unknown, expected: unknown, what: string): void {
  const difference = findDifference(actual, expected, what);
  if (difference !== undefined) throw new Error(difference);
}

/** Fails unless the promise rejects with an error with this code. Returns the error. */
export async function assertRejects(promise: Promise<unknown>, code: string, what: string): Promise<unknown> {
  const outcome = await promise.then(
    () => ({ rejected: false, error: undefined }),
    (error: unknown) => ({ rejected: true, error }),
  );
  assertThat(outcome.rejected, `${what} rejects with ${code}, but it resolved`);
  assertCode(outcome.error, code, what);
  return outcome.error;
}

/** Fails unless the call throws an error with this code. Returns the error. */
export function assertThrows(call: () => unknown, code: string, what: string): unknown {
  let outcome: { readonly error: unknown } | undefined;
  try {
    call();
  } catch (error) {
    outcome = { error };
  }
  if (outcome === undefined) throw new Error(`Expected: ${what} throws ${code}, but it returned`);
  assertCode(outcome.error, code, what);
  return outcome.error;
}

/** Marks a promise that the test awaits later. If the test fails first, a rejection is not reported as unhandled. */
export function inFlight<Value>(promise: Promise<Value>): Promise<Value> {
  promise.catch(() => undefined);
  return promise;
}

/** Returns the promise's value. Fails after the deadline, which counts like that of `eventually`, with `what` in the message. */
export async function withDeadline<Value>(promise: Promise<Value>, what: string, deadlineMs = 4000): Promise<Value> {
  let isSettled = false;
  const settled = promise.finally(() => (isSettled = true));
  await Promise.race([settled, eventually(() => isSettled, what, deadlineMs)]);
  return settled;
}

/** Waits until the condition holds; fails after the deadline. Only the pauses count, so a busy machine has more time. */
export async function eventually(condition: () => boolean, what: string, deadlineMs = 4000): Promise<void> {
  for (let waitedMs = 0; !condition(); waitedMs += 2) {
    if (waitedMs > deadlineMs) throw new Error(`Expected within ${deadlineMs} ms: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 2));
  }
}

/** A seeded pseudo-random number generator. */
export class SeededRandom {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** 0 inclusive to 1 exclusive (mulberry32). */
  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  /** A whole number, both ends inclusive. */
  integer(minimum: number, maximum: number): number {
    return minimum + Math.floor(this.next() * (maximum - minimum + 1));
  }

  /** Returns true with this probability. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  bytes(length: number): Uint8Array {
    return Uint8Array.from({ length }, () => this.integer(0, 255));
  }
}

/** Runs a randomised test body for `runs` seeds, beginning with `seed`. A failure names the seed that reproduces it. */
export async function forEachSeed(
  range: { readonly seed: number; readonly runs: number },
  body: (random: SeededRandom, seed: number) => Promise<void> | void,
): Promise<void> {
  for (let seed = range.seed; seed < range.seed + range.runs; seed += 1) {
    try {
      await body(new SeededRandom(seed), seed);
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      throw new Error(`Failed with seed ${seed}: ${reason}`, { cause: error });
    }
  }
}

/** Fails unless the error has this code. */
export function assertCode(error: unknown, code: string, what: string): void {
  const actual = codeOf(error);
  if (actual !== code) {
    throw new Error(`Expected: ${what} fails with ${code}, but the failure was ${actual ?? String(error)}`, {
      cause: error,
    });
  }
}

function findDifference(actual: unknown, expected: unknown, path: string): string | undefined {
  if (Object.is(actual, expected)) return undefined;
  if (actual instanceof Uint8Array && expected instanceof Uint8Array) {
    const same = actual.length === expected.length && actual.every((byte, index) => byte === expected[index]);
    return same ? undefined : `${path}: got bytes ${describe(actual)}, expected ${describe(expected)}`;
  }
  if (!isRecord(actual) || !isRecord(expected) || Array.isArray(actual) !== Array.isArray(expected)) {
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

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !(value instanceof Uint8Array);
}

function describe(value: unknown): string {
  if (value instanceof Uint8Array) return `[${value.slice(0, 32).join(" ")}${value.length > 32 ? " …" : ""}]`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}
