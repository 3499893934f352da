// The result of one package's test run, read from the JSON report of vitest, and the result of a whole CI run.
// Anything that is not a passed test counts against the run: skipped and empty runs must not look green. The exception
// is a law of a conformance suite that cannot apply to an adapter: it is skipped with its reason, and only reported.

export interface Result {
  readonly passed: number;
  readonly failed: number;
  /** One text per thing that is wrong, for the reader of the summary. */
  readonly problems: readonly string[];
  /** Tests that do not apply, with their reasons. */
  readonly skips: readonly string[];
}

/** How the conformance suites name a law that does not apply. */
const skippedWithReason = /\(skipped: .{10,}\)$/;

type Assertion = { readonly status: string; readonly fullName: string };

interface TestFile {
  readonly name: string;
  readonly status: string;
  readonly message?: string;
  readonly assertionResults: readonly Assertion[];
}

export interface CiRun {
  /** Exit code of the test command, as text from the command line. */
  readonly testCode: string | undefined;
  /** Text of the summary that the test command wrote, if it wrote one. */
  readonly summary: string | undefined;
  /** `NAME=EXIT_CODE` of each further command. */
  readonly checks: readonly string[];
}

export const nothing: Result = { passed: 0, failed: 0, problems: [], skips: [] };

/** Counts a report's text; `undefined` means that the run left no report. */
export function countReport(packageName: string, text: string | undefined): Result {
  if (text === undefined) return failure(`${packageName}: has a test script but left no report`);
  const { success, testResults } = fieldsOf(text);
  if (success === undefined || !Array.isArray(testResults))
    return failure(`${packageName}: its report cannot be read`);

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
  if (success !== true && problems.length === 0)
    problems.push(`${packageName}: errors outside of any test`);
  const skips = tests.filter(isReasonedSkip).map(({ fullName }) => `${packageName}: ${fullName}`);
  return {
    passed: tests.filter(({ status }) => status === "passed").length,
    failed: problems.length,
    problems,
    skips,
  };
}

/** Adds up the exit codes and the test summary of a CI run; trusts neither alone. */
export function combine({ testCode, summary = "", checks }: CiRun): Result {
  const others = checks.map((check) => {
    const [name, code] = check.split("=");
    return code === "0"
      ? { ...nothing, passed: 1 }
      : failure(`${name} ended with exit code ${code}`);
  });
  const { passed, failed, skips: listed } = fieldsOf(summary);
  const skips = Array.isArray(listed) ? listed.map(String) : [];
  if (!isCount(passed) || !isCount(failed))
    return addResults([failure("the tests left no summary"), ...others]);
  const problems: string[] = [];
  if (failed > 0) problems.push(`tests: ${failed} failed`);
  if (failed === 0 && testCode !== "0")
    problems.push(`the test command ended with exit code ${testCode}`);
  if (passed === 0) problems.push("no test passed");
  return addResults([
    { passed, failed: Math.max(failed, problems.length), problems, skips },
    ...others,
  ]);
}

/** Prints the end of a run, with the counts as its last line, and sets the exit code. */
export function finish(total: Result): void {
  for (const skip of total.skips) console.log(`– ${skip}`);
  for (const problem of total.problems) console.log(`✗ ${problem}`);
  console.log(describeCounts(total));
  process.exitCode = total.failed === 0 ? 0 : 1;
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
