// Tests that the page of evidence names, but that no longer exist, are found.
import { expect, test } from "vitest";
import { citedTests } from "../../../src/tidy/rules/evidence.ts";
import { findingsIn } from "../fixtures.ts";

function check(command: string): readonly string[] {
  return findingsIn(citedTests, {
    "docs/explanation/test-results.md": `\`${command}\``,
    "packages/a/test/votes.test.ts": "",
    "packages/a/test/helper.ts": "",
  });
}

test("a command whose test file exists is accepted", () => {
  expect(check("CI=true pnpm -C packages/a test votes")).toEqual([]);
});

test.each([
  "pnpm -C packages/a test votes helper",
  "pnpm -C packages/a test:e2e votes",
  "pnpm -C packages/b test votes",
])("the command %s is reported", (command) => {
  expect(check(command)).toEqual([expect.stringContaining("no test file in")]);
});
