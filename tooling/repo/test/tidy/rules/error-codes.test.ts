// A code without a declaration, with two, or without a use is found.
import { expect, test } from "vitest";
import { errorCodes } from "../../../src/tidy/rules/error-codes.ts";
import { findingsIn } from "../fixtures.ts";

const library = "packages/contracts/src/error-catalogue.ts";
const service = "packages/cli/src/program/exit-codes.ts";

function check(own: string, thrown: string) {
  return findingsIn(errorCodes, {
    [library]:
      'export const library = {\n  QUORATE_CLOSED: permanent("It is closed", "Create a new one."),\n}',
    [service]: `export const service = {\n${own}\n}`,
    "packages/node/src/a.ts": `fail("QUORATE_CLOSED"); ${thrown} read(env["QUORATE_SEED"]);`,
  });
}

test("codes that are declared once and used are correct", () => {
  expect(check("  QUORATE_CLOSED: known(503, failure),", "")).toEqual([]);
  expect(
    check('  QUORATE_LATE: entry(503, failure, "Late", "Wait."),', 'fail("QUORATE_LATE");'),
  ).toEqual([]);
});

test.each([
  ["doesn't have a title and hint", "", 'fail("QUORATE_LATE");'],
  ["is declared twice", '  QUORATE_CLOSED: entry(503, failure, "Closed", "Wait."),', ""],
  ["is never used", '  QUORATE_LATE: entry(503, failure, "Late", "Wait."),', ""],
])("finds a code that %s", (problem, own, thrown) => {
  expect(check(own, thrown)).toEqual([expect.stringContaining(problem)]);
});
