// Tests that a CI step only passes if its summary has no failures and its exit code is 0.
import { expect, test } from "vitest";
import { countCheck, countSuite } from "../src/report.ts";

const green = { name: "fast", exitCode: "0", summary: '{"passed":7,"failed":0}' };

test("a suite contributes the totals in its summary", () => {
  expect(countSuite(green)).toEqual({ passed: 7, failed: 0, problems: [], skips: [] });
});

test("any other step counts as one test", () => {
  expect(countCheck({ name: "demo", exitCode: "0" })).toMatchObject({ passed: 1, failed: 0 });
  expect(countCheck({ name: "demo", exitCode: "1" })).toEqual({
    passed: 0,
    failed: 1,
    problems: ["demo exited with code 1"],
    skips: [],
  });
});

test("failed tests keep their number", () => {
  const summary = '{"passed":7,"failed":3}';
  expect(countSuite({ ...green, exitCode: "1", summary }).failed).toBe(3);
});

test.each(["137", undefined])("a step fails if its exit code is %s", (exitCode) => {
  expect(countSuite({ ...green, exitCode }).failed).toBe(1);
  expect(countCheck({ ...green, exitCode }).failed).toBe(1);
});

test.each([undefined, "", "{}", '{"passed":1'])("the summary %j is a failure", (summary) => {
  expect(countSuite({ ...green, summary }).failed).toBe(1);
});

test("a summary in which nothing passed is a failure", () => {
  expect(countSuite({ ...green, summary: '{"passed":0,"failed":0}' }).failed).toBe(1);
});
