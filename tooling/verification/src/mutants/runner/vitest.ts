// The module that test files get when they import "vitest" during mutation testing. Assertions and
// spies come from the real Vitest, but `test` and the hooks only collect their callbacks, so that
// the runner can call them again for each mutant.

import { format } from "node:util";
import { expect, expectTypeOf, vi } from "vitest";

export { expect, expectTypeOf, vi };

type Action = () => unknown;
type Suite = { readonly title: string; readonly before: Action[]; readonly after: Action[] };

/** A test bundled with its hooks. `run` rejects if the test fails. */
export type CollectedTest = { readonly title: string; readonly run: () => Promise<void> };

let suites: readonly Suite[] = [];
let collected: CollectedTest[] = [];
let cleanUps: Action[] = [];

/** Calls `load` and returns the tests that it declares. */
export async function collect(load: Action): Promise<readonly CollectedTest[]> {
  suites = [{ title: "", before: [], after: [] }];
  collected = [];
  await load();
  return collected;
}

export const describe = withEach((title, declare) => {
  const outer = suites;
  suites = [...outer, { title, before: [], after: [] }];
  declare();
  suites = outer;
});

export const test = withEach((title, body) => {
  const around = suites;
  const titles = [...around.map((suite) => suite.title), title];
  collected.push({ title: titles.join(" ").trim(), run: () => runWithHooks(body, around) });
});

export function beforeEach(hook: Action): void {
  suites.at(-1)?.before.push(hook);
}

export function afterEach(hook: Action): void {
  suites.at(-1)?.after.push(hook);
}

export function onTestFinished(hook: Action): void {
  cleanUps.push(hook);
}

/** Makes `temporaryDirectory` clean up after each test, so it can't be called outside one. */
export const TestRunner = { getCurrentTest: () => cleanUps };

export function afterAll(): never {
  throw new Error("`afterAll` isn't supported during mutation testing");
}

async function runWithHooks(body: Action, around: readonly Suite[]): Promise<void> {
  const ownCleanUps: Action[] = [];
  cleanUps = ownCleanUps;
  try {
    for (const hook of around.flatMap(({ before }) => before)) await hook();
    await body();
  } finally {
    const afterHooks = around.flatMap(({ after }) => after);
    for (const hook of [...ownCleanUps, ...afterHooks].toReversed()) await hook();
  }
}

function withEach(declare: (title: string, body: Action) => void) {
  const each = (rows: readonly unknown[]) => {
    return (title: string, body: (...row: unknown[]) => unknown) => {
      const isTable = rows.every((row) => Array.isArray(row));
      for (const [index, row] of rows.entries()) {
        declare(format("%s (row %d)", title, index + 1), () =>
          isTable ? body(...(row as unknown[])) : body(row),
        );
      }
    };
  };
  return Object.assign(declare, { each });
}
