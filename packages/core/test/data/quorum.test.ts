// Example-based tests for majorities. properties/quorum.test.ts checks the same functions against
// their definitions.
import { expect, test } from "vitest";
import { majorityOf, type Tally, tallyOfAll } from "../../src/data/quorum.ts";

test("a majority is the smallest number that's more than half of the voters", () => {
  const majorities = ["a", "ab", "abc", "abcd", "abcde"].map((ids) => majorityOf(ids.split("")));
  expect(majorities).toEqual([1, 2, 2, 3, 3]);
});

test.each<[Record<string, boolean>, Tally]>([
  [{ a: true, b: true, c: true }, "won"],
  [{ a: true, b: true }, "open"],
  [{ a: true, b: true, learner: true }, "open"],
  [{ a: true, b: true, learner: false }, "open"],
  [{ a: true, b: true, c: false }, "lost"],
])("bootstrapping a cluster needs a vote from every voter: %j is %s", (votes, tally) => {
  const configuration = { voters: ["a", "b", "c"], learners: ["learner"] };
  expect(tallyOfAll(configuration, new Map(Object.entries(votes)))).toBe(tally);
});
