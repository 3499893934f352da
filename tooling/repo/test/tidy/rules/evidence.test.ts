// Tests that the page of evidence names, but that no longer exist, are found.
import { expect, test } from "vitest";
import { citedTests } from "../../../src/tidy/rules/evidence.ts";
import { findingsIn } from "../fixtures.ts";

const source = `
test("a vote is durable", () => {});
test.each([1])(
  "a log of %i entries",
  () => {},
);
test(\`a disk fails\${reason}\`, () => {});
// a comment
`;

function check(page: string): readonly string[] {
  return findingsIn(citedTests, {
    "docs/understand/evidence.md": page,
    "packages/a/test/votes.test.ts": source,
  });
}

const linkTo = (title: string, name = "votes") =>
  `["${title}"](../../packages/a/test/${name}.test.ts)`;

test.each(["a vote is durable", "a log of %i entries", "a disk fails"])(
  "the title %s is accepted",
  (title) => {
    expect(check(linkTo(title))).toEqual([]);
  },
);

test.each([linkTo("a vote"), linkTo("a comment"), linkTo("a vote is durable", "moved")])(
  "%s is reported",
  (link) => {
    expect(check(link)).toEqual([expect.stringContaining("has no test")]);
  },
);
