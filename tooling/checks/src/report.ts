// Counts the results of a package from the JSON report of vitest, and the results of a CI run.
//
// Every test that did not pass counts as failed, so that a skipped or empty run is not green. The
// exception is a test that cannot apply, such as a test of durability for a storage in memory. Its
// title gives the reason, and it counts as skipped.

export interface Result {
  readonly passed: number;
  readonly failed: number;
  /** One line for each failure. */
  readonly problems: readonly string[];
  /** The titles of the tests that do not apply, with their reasons. */
  readonly skips: readonly string[];
}

/** Matches the end of the title of a test that does not apply, and captures the reason. */
const skippedWithReason = /\(skipped: (.{10,})\)$/;

type Assertion = { readonly status: string; readonly fullName: string };

interface TestFile {
  readonly name: string;
  readonly status: string;
  readonly message?: string;
  readonly assertionResults: readonly Assertion[];
}

export interface CiRun {
  /** The exit code of the test command, as a string from the command line. */
  readonly testCode: string | undefined;
  /** The contents of reports/summary.json, if the test command wrote that file. */
  readonly summary: string | undefined;
  /** `NAME=EXIT_CODE` of each further command. */
  readonly checks: readonly string[];
}

export const nothing: Result = { passed: 0, failed: 0, problems: [], skips: [] };

/** Counts the tests in a report. `text` is undefined if the run left no report. */
export function countReport(packageName: string, text: string | undefined): Result {
  if (text === undefined) return failure(`${packageName}: has a test script but left no report`);
  const { success, testResults } = fieldsOf(text);
  if (success === undefined || !Array.isArray(testResults)) {
    return failure(`${packageName}: its report cannot be read`);
  }

  const files: readonly TestFile[] = testResults;
  const tests = files.flatMap((file) => file.assertionResults);
  const broken = files.filter(
    (file) => file.status !== "passed" && !file.assertionResults.some(isFailure),
  );
  const problems = [
    ...tests
      .filter(isFailure)
      .map(({ status, fullName }) => `${packageName}: ${status}: ${fullName}`),
    ...broken.map(({ name, message = "" }) => `${packageName}: failed to run: ${name} ${message}`),
  ];
  if (tests.length === 0 && problems.length === 0) problems.push(`${packageName}: ran no test`);
  if (success !== true && problems.length === 0) {
    problems.push(`${packageName}: errors outside of any test`);
  }
  const skips = tests.filter(isReasonedSkip).map(({ fullName }) => `${packageName}: ${fullName}`);
  return {
    passed: tests.filter(({ status }) => status === "passed").length,
    failed: problems.length,
    problems,
    skips,
  };
}

/** Adds up a CI run. The run is green only if both the summary and all exit codes are. */
export function combine({ testCode, summary = "", checks }: CiRun): Result {
  const others = checks.map((check) => {
    const [name, code] = check.split("=");
    return code === "0"
      ? { ...nothing, passed: 1 }
      : failure(`${name} ended with exit code ${code}`);
  });
  const { passed, failed, skips: listed } = fieldsOf(summary);
  const skips = Array.isArray(listed) ? listed.map(String) : [];
  if (!isCount(passed) || !isCount(failed)) {
    return addResults([failure("the tests left no summary"), ...others]);
  }
  const problems: string[] = [];
  if (failed > 0) problems.push(`tests: ${failed} failed`);
  if (failed === 0 && testCode !== "0") {
    problems.push(`the test command ended with exit code ${testCode}`);
  }
  if (passed === 0) problems.push("no test passed");
  return addResults([
    { passed, failed: Math.max(failed, problems.length), problems, skips },
    ...others,
  ]);
}

/** Prints the end of a run, with the counts as its last line, and sets the exit code. */
export function finish(total: Result): void {
  console.log("");
  for (const line of describeSkips(total.skips)) console.log(line);
  for (const problem of total.problems) console.log(`✗ ${problem}`);
  console.log(describeCounts(total));
  process.exitCode = total.failed === 0 ? 0 : 1;
}

/** Returns one line for each reason. reports/summary.json has the titles. */
export function describeSkips(skips: readonly string[]): string[] {
  const byReason = Map.groupBy(skips, (title) => skippedWithReason.exec(title)?.[1]);
  return [...byReason].map(([reason, titles]) => `– ${titles.length} not applicable: ${reason}`);
}

export function addResults(results: readonly Result[]): Result {
  return {
    passed: results.reduce((sum, { passed }) => sum + passed, 0),
    failed: results.reduce((sum, { failed }) => sum + failed, 0),
    problems: results.flatMap(({ problems }) => problems),
    skips: results.flatMap(({ skips }) => skips),
  };
}

export function failure(problem: string): Result {
  return { ...nothing, failed: 1, problems: [problem] };
}

export function describeCounts({ passed, failed, skips }: Result): string {
  return `${passed} passed, ${failed} failed, ${skips.length} skipped`;
}

function isReasonedSkip({ status, fullName }: Assertion): boolean {
  return (status === "skipped" || status === "pending") && skippedWithReason.test(fullName);
}

function isFailure(test: Assertion): boolean {
  return test.status !== "passed" && !isReasonedSkip(test);
}

function isCount(value: unknown): value is number {
  return Number.isInteger(value);
}

/** Returns no fields if the text is not JSON. */
function fieldsOf(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
