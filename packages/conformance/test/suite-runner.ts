// Runs a conformance suite without a test framework, to see which of its laws an adapter breaks.

import type { TestFramework } from "../src/index.ts";

type Body = () => Promise<void> | void;

/** The tests of a suite, in order: the body for each title, and the cases that do not apply. */
export type Laws = {
  readonly bodies: ReadonlyMap<string, Body>;
  readonly inapplicable: readonly string[];
  /** Everything that the suite has printed so far. */
  readonly printed: readonly string[];
};

/** Collects the tests that a suite declares, without running them. */
export function collectLaws(declare: (framework: TestFramework) => void): Laws {
  const bodies = new Map<string, Body>();
  const printed: string[] = [];
  declare({
    describe: (_title, body) => body(),
    test: (title, body) => bodies.set(title, body),
    log: (text) => printed.push(text),
  });
  const inapplicable = printed.flatMap((text) => text.split("\n  - ").slice(1));
  return { bodies, inapplicable, printed };
}

/** Runs all tests, or the test with the title `only`. Returns the titles of the tests that fail. */
export async function brokenLaws(laws: Laws, only?: string): Promise<readonly string[]> {
  const broken: string[] = [];
  if (only !== undefined && !laws.bodies.has(only)) throw new Error(`There is no law "${only}"`);
  for (const [title, body] of laws.bodies) {
    if (only !== undefined && title !== only) continue;
    try {
      await body();
    } catch {
      broken.push(title);
    }
  }
  return broken;
}

/** Runs one test. Returns its failure message, or undefined if it passes. */
export async function failureOf(laws: Laws, title: string): Promise<string | undefined> {
  const body = laws.bodies.get(title);
  if (body === undefined) throw new Error(`There is no law "${title}"`);
  try {
    await body();
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
