// Every entry in the table of exit codes is complete.

import { expect, test } from "vitest";
import { catalogueCodes, describeCode } from "../../src/program/exit-codes.ts";

test.each(catalogueCodes)("%s has a title, a hint and an exit code", (code) => {
  const entry = describeCode(code);
  expect(entry.title).toMatch(/^[A-Z].*[^.]$/);
  expect(entry.hint).toMatch(/^[A-Z].*\.$/);
  expect(entry.exitCode).toBeGreaterThanOrEqual(1);
  expect(entry.exitCode).toBeLessThanOrEqual(6);
});

test("an unknown code has a general description, and inherited names are not codes", () => {
  expect(describeCode("QUORATE_FROM_THE_FUTURE")).toMatchObject({ exitCode: 1 });
  expect(describeCode("toString")).toMatchObject({ exitCode: 1 });
});
