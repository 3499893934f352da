// A run that had to fail is checked by its output, not only by its exit code.
import { expect, test } from "vitest";
import { failureProblems } from "../../src/rehearsal/third-party.ts";

const expected = { mistake: "forgets", law: "a law (with signs)", says: /got 1, expected 2/ };
const ended = (exitCode: number | undefined, output: string) => ({ exitCode, output });
const failure = "    not ok 7 - a law (with signs)\n      error: 'term: got 1, expected 2'\n";

test("a failure that names the law and the expected value is accepted", () => {
  expect(failureProblems(expected, ended(1, failure))).toEqual([]);
});

test.each([
  { what: "passes", run: ended(0, failure), problem: "passed the suite" },
  { what: "never ends", run: ended(undefined, "still running"), problem: "did not end" },
  {
    what: "breaks another law",
    run: ended(1, failure.replace("a law", "no law")),
    problem: "did not fail",
  },
  {
    what: "does not explain the mistake",
    run: ended(1, failure.replace("got 1", "")),
    problem: "no failure says",
  },
])("a run that $what is rejected", ({ run, problem }) => {
  expect(failureProblems(expected, run)).toEqual([expect.stringContaining(problem)]);
});
