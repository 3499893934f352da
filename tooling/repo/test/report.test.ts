// The summary must not turn green over anything that is not a passed test.
import { afterEach, expect, test, vi } from "vitest";
import {
  addResults,
  countReport,
  countRun,
  countSuite,
  describeCounts,
  describeSkips,
} from "../src/report.ts";

afterEach(() => void vi.unstubAllEnvs());

const passed = { status: "passed", fullName: "works" };

function report(fields: {
  success?: boolean;
  status?: string;
  message?: string;
  tests?: readonly object[];
}): string {
  const { success = true, status = "passed", message = "", tests = [passed] } = fields;
  return JSON.stringify({
    success,
    startTime: 2000,
    testResults: [{ name: "a.test.ts", status, message, assertionResults: tests }],
  });
}

test("passed tests are counted", () => {
  expect(countReport("p", report({ tests: [passed, passed] }))).toEqual({
    passed: 2,
    failed: 0,
    problems: [],
    skips: [],
  });
});

test.each(["failed", "todo"])("a test that is %s counts as failed and is named", (status) => {
  const result = countReport("p", report({ tests: [passed, { status, fullName: "second" }] }));
  expect(result).toEqual({ passed: 1, failed: 1, problems: [`p: ${status}: second`], skips: [] });
});

test("a failure is reported with the first line of its error", () => {
  const failed = { status: "failed", fullName: "a law", failureMessages: ["Error: no\n  at x"] };
  const { problems } = countReport("p", report({ tests: [failed] }));
  expect(problems).toEqual(["p: failed: a law: Error: no"]);
});

test("a skipped test is reported, and counts neither as passed nor as failed", () => {
  const fullName = "a law about size (skipped: it needs root)";
  const result = countReport("p", report({ tests: [passed, { status: "skipped", fullName }] }));
  expect(result).toEqual({ passed: 1, failed: 0, problems: [], skips: [`p: ${fullName}`] });
});

test.each([
  { status: "todo", fullName: "a law (skipped: it needs root)" },
  { status: "failed", fullName: "a law (skipped: it needs root)" },
])("%j counts as failed", (skipped) => {
  expect(countReport("p", report({ tests: [passed, skipped] })).failed).toBe(1);
});

test("a package without a report counts as failed", () => {
  expect(countReport("p", undefined).failed).toBe(1);
});

test("a report that is cut off counts as failed", () => {
  expect(countReport("p", report({}).slice(0, -5)).failed).toBe(1);
});

test("a report of another shape counts as failed", () => {
  expect(countReport("p", '{"success":true}').failed).toBe(1);
});

test("a file that cannot be loaded counts as failed although none of its tests did", () => {
  const result = countReport(
    "p",
    report({ success: false, status: "failed", message: "no such module", tests: [] }),
  );
  expect(result.problems).toEqual(["p: failed to run: a.test.ts no such module"]);
});

test("a run without any test counts as failed", () => {
  expect(countReport("p", JSON.stringify({ success: true, testResults: [] })).problems).toEqual([
    "p: didn't run any tests",
  ]);
});

test("an error outside of all tests counts as failed", () => {
  expect(countReport("p", report({ success: false })).failed).toBe(1);
});

test("an unhandled error is named in the last lines of CI", () => {
  const withError = { ...JSON.parse(report({})), unhandledErrors: ["too late"] };
  const summary = JSON.stringify(countReport("p", JSON.stringify(withError)));
  const total = countSuite({ name: "fast", exitCode: "1", summary });
  expect(total).toMatchObject({ passed: 1, failed: 1, problems: ["p: unhandled error: too late"] });
});

test("results add up to one line", () => {
  const total = addResults([countReport("p", report({})), countReport("q", undefined)]);
  expect(describeCounts(total)).toBe("1 passed, 1 failed, 0 skipped");
});

test("skipped tests with the same reason share a line", () => {
  const skips = ["p: a (skipped: it has no disk)", "q: b (skipped: it has no disk)"];
  expect(describeSkips(skips)).toEqual(["– 2 skipped: it has no disk"]);
});
test("the last line of CI counts the tests that were skipped with a reason", () => {
  const summary = JSON.stringify({ passed: 2, failed: 0, skips: ["p: a law (skipped: a reason)"] });
  const total = countSuite({ name: "fast", exitCode: "0", summary });
  expect(describeCounts(total)).toBe("2 passed, 0 failed, 1 skipped");
});

function runOf({ task = "test", startTime = 1000, exitCode = 0, tests = [passed], isCi = false }) {
  const tasks = [{ taskId: `p#${task}`, task, directory: "p", execution: { startTime, exitCode } }];
  const read = (path: string) => (path === "p/reports/fast.json" ? report({ tests }) : undefined);
  return { exitCode, tasks, read, isCi, unfinished: 0, mayBeEmpty: false };
}

const unexplained = [{ status: "skipped", fullName: "waits" }];
const explained = [{ status: "skipped", fullName: "mounts (skipped: it needs root)" }];

test.each([
  ["a green task", runOf({}), "1 passed, 0 failed, 0 skipped"],
  ["the report of an earlier run", runOf({ startTime: 3000 }), "0 passed, 1 failed, 0 skipped"],
  ["the report of another tier", runOf({ task: "test:e2e" }), "0 passed, 1 failed, 0 skipped"],
  ["a crash after a green report", runOf({ exitCode: 1 }), "1 passed, 1 failed, 0 skipped"],
  ["a failed build", runOf({ task: "build", exitCode: 1 }), "0 passed, 1 failed, 0 skipped"],
  ["a failure of turbo", { ...runOf({}), exitCode: 1 }, "1 passed, 1 failed, 0 skipped"],
  ["an interruption", { ...runOf({}), unfinished: 1 }, "1 passed, 1 failed, 0 skipped"],
  ["no task", { ...runOf({}), tasks: [] }, "0 passed, 1 failed, 0 skipped"],
  ["no change", { ...runOf({}), tasks: [], mayBeEmpty: true }, "0 passed, 0 failed, 0 skipped"],
  ["a skip", runOf({ tests: unexplained }), "0 passed, 0 failed, 1 skipped"],
  ["a skip in CI", runOf({ tests: unexplained, isCi: true }), "0 passed, 1 failed, 0 skipped"],
  ["no root in CI", runOf({ tests: explained, isCi: true }), "0 passed, 0 failed, 1 skipped"],
])("the last line accounts for %s", (_, run, line) => {
  expect(describeCounts(countRun(run))).toBe(line);
});

const failed = { status: "failed", fullName: "a lock isn't lost (7)", title: "isn't lost (7)" };

test.each([
  ["a failed test", runOf({ tests: [failed] }), "test a.test.ts -t 'isn.t lost .7.'"],
  ["a crash without a report", runOf({ task: "test:search", exitCode: 1 }), "test:search"],
  ["a crash after the report", runOf({ exitCode: 1 }), "test"],
])("with a chosen seed, %s is followed by a replay command", (_, run, args) => {
  vi.stubEnv("QUORATE_SEED", "20270104");
  vi.stubEnv("QUORATE_DEPTH", "deep");
  const { problems } = countRun({ ...run, showsReplay: true });
  expect(problems.map((problem) => problem.split("\n")[1])).toEqual([
    `  Replay: QUORATE_SEED=20270104 QUORATE_DEPTH=deep pnpm -C p ${args}`,
  ]);
});
