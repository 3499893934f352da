// Tests and commands that the page of evidence names, but that no longer exist, are found.
import { expect, test } from "vitest";
import type { Rule } from "../../../src/tidy/repository.ts";
import { citedCommands, citedTests } from "../../../src/tidy/rules/evidence.ts";
import { findingsIn } from "../fixtures.ts";

const source = `
test("a vote is durable", () => process.env.QUORATE_FULL);
test.each([1])(
  "a log of %i entries",
  () => {},
);
test(\`a disk fails\${reason}\`, () => {});
// a comment
`;

function check(rule: Rule, page: string): readonly string[] {
  return findingsIn(rule, {
    "docs/understand/evidence.md": page,
    "package.json": JSON.stringify({ scripts: { demo: "" } }),
    "packages/a/package.json": JSON.stringify({ scripts: { test: "" } }),
    "packages/a/test/votes.test.ts": source,
    "packages/a/test/helper.ts": "",
  });
}

const linkTo = (title: string, name = "votes") =>
  `["${title}"](../../packages/a/test/${name}.test.ts)`;

test.each(["a vote is durable", "a log of %i entries", "a disk fails"])(
  "the title %s is accepted",
  (title) => {
    expect(check(citedTests, linkTo(title))).toEqual([]);
  },
);

test.each([linkTo("a vote"), linkTo("a comment"), linkTo("a vote is durable", "moved")])(
  "%s is reported",
  (link) => {
    expect(check(citedTests, link)).toEqual([expect.stringContaining("has no test")]);
  },
);

test.each([
  "pnpm install",
  "pnpm demo --once",
  "CI=true QUORATE_FULL=1 pnpm -C packages/a test votes",
])("the command %s is accepted", (command) => {
  expect(check(citedCommands, `\`${command}\``)).toEqual([]);
});

test.each([
  ["pnpm nightly", 'package.json has no script "nightly"'],
  ["pnpm -C packages/b test", 'packages/b/package.json has no script "test"'],
  ["pnpm -C packages/a test votes helper", 'packages/a has no test file "helper"'],
  ["QUORATE_ALL=1 pnpm -C packages/a test", "packages/a does not read QUORATE_ALL"],
])("the command %s is reported", (command, problem) => {
  expect(check(citedCommands, `\`${command}\``)).toEqual([
    `docs/understand/evidence.md:1 ${problem}: correct the command`,
  ]);
});
