// Summarizes a Turbo run from Vitest's JSON reports, along with any other commands in a CI run.
//
// A task counts as failed if it runs no tests, doesn't write a report, or has an error outside a
// test. This stops a run that tested nothing from passing.
import { type Replay, replayCommand } from "./replay.ts";
import { reportPath, tierOfTask } from "./tiers.ts";

export interface Result {
  readonly passed: number;
  readonly failed: number;
  /** A one-line description of each failure, which may be followed by a replay command. */
  readonly problems: readonly string[];
  /** The titles of tests that were selected but skipped. */
  readonly skips: readonly string[];
}

/** Matches the title of a test that can't run on this host, for example because it needs root. */
const skippedWithReason = /\(skipped: (.+)\)/;

/** A task in Turbo's run summary. */
interface TurboTask {
  readonly taskId: string;
  readonly task: string;
  readonly directory: string;
  readonly execution: { readonly startTime: number; readonly exitCode: number | null };
}

export interface TurboRun {
  readonly exitCode: number;
  readonly tasks: readonly TurboTask[];
  /**
   * The number of tasks that were interrupted by a signal. Turbo still exits with code 0 in that
   * case.
   */
  readonly unfinished: number;
  /**
   * True if only tasks affected by changed files were selected, in which case there may be nothing
   * to test.
   */
  readonly mayBeEmpty: boolean;
  /** Reads a file in the workspace, returning undefined if it doesn't exist. */
  readonly read: (path: string) => string | undefined;
  readonly isCi: boolean;
  /** True if QUORATE_SEED is set, in which case a plain rerun wouldn't reproduce a failure. */
  readonly showsReplay?: boolean;
}

/** Returns the text to append to a failure's description. */
type DescribeReplay = (failed: Pick<Replay, "file" | "title">) => string;

interface Assertion {
  readonly status: string;
  readonly fullName: string;
  readonly title: string;
  readonly failureMessages?: readonly string[];
  /** Vitest's report doesn't otherwise include the reason that a running test passes to `skip`. */
  readonly meta?: { readonly skipReason?: string };
}

interface TestFile {
  readonly name: string;
  readonly status: string;
  readonly message?: string;
  readonly assertionResults: readonly Assertion[];
}

/** One of the commands in `.ci/run`. */
export interface CiStep {
  readonly name: string;
  /** Undefined if the step didn't finish. */
  readonly exitCode: string | undefined;
  /** The totals that `run-tasks.ts` saved, as JSON. */
  readonly summary?: string | undefined;
}

export const nothing: Result = { passed: 0, failed: 0, problems: [], skips: [] };

/**
 * Totals the results of all tasks. In CI, a skipped test counts as a failure unless its title gives
 * a reason.
 */
export function countRun(run: TurboRun): Result {
  const total = addResults(run.tasks.map((task) => countTask(task, run)));
  const problem = total.failed === 0 ? problemOfRun(run, total) : undefined;
  if (problem !== undefined) return addResults([total, failure(problem)]);
  if (!run.isCi) return total;
  const skips = total.skips.filter((title) => skippedWithReason.test(title));
  const others = total.skips.filter((title) => !skips.includes(title));
  return addResults([{ ...total, skips }, ...others.map((title) => failure(`skipped: ${title}`))]);
}

/** Returns a reason to fail the run even though no individual task failed, if there is one. */
function problemOfRun(run: TurboRun, total: Result): string | undefined {
  if (run.unfinished > 0) return "the run was interrupted";
  if (run.exitCode !== 0) return `turbo exited with code ${run.exitCode}`;
  const isEmpty = total.passed === 0 && total.skips.length === 0;
  return isEmpty && !run.mayBeEmpty ? "no tests ran; check the filter" : undefined;
}

function countTask(turboTask: TurboTask, { read, showsReplay }: TurboRun): Result {
  const { taskId, task, directory, execution } = turboTask;
  const replay: DescribeReplay = (failed) =>
    showsReplay === true && task.startsWith("test")
      ? `\n  Replay: ${replayCommand({ directory, task, ...failed })}`
      : "";
  const ending =
    execution.exitCode === 0
      ? nothing
      : failure(`${taskId} failed; see its output above${replay({})}`);
  const tier = tierOfTask(task);
  if (tier === undefined) return ending;
  const report = read(`${directory}/${reportPath(tier)}`);
  // Ignore a report left by an earlier run, or it would hide that this run crashed before writing
  // its own.
  const isStale = Number(fieldsOf(report ?? "")["startTime"]) < execution.startTime;
  const tests = countReport(taskId, isStale ? undefined : report, replay);
  return tests.failed > 0 ? tests : addResults([tests, ending]);
}

/** Counts the tests in a Vitest report. `text` is undefined if the task didn't write one. */
export function countReport(
  taskId: string,
  text: string | undefined,
  replay: DescribeReplay = () => "",
): Result {
  if (text === undefined) return failure(`${taskId}: didn't write a report${replay({})}`);
  const { success, testResults, unhandledErrors } = fieldsOf(text);
  if (success === undefined || !Array.isArray(testResults)) {
    return failure(`${taskId}: couldn't parse the report`);
  }

  const files: readonly TestFile[] = testResults;
  const tests = files.flatMap((file) => file.assertionResults);
  const broken = files.filter(
    (file) => file.status !== "passed" && !file.assertionResults.some(isFailure),
  );
  const problems = [
    ...files.flatMap(({ name: file, assertionResults }) =>
      assertionResults
        .filter(isFailure)
        .map((test) => describeFailure(test) + replay({ file, title: test.title })),
    ),
    ...broken.map(
      ({ name: file, message = "" }) => `failed to run: ${file} ${message}${replay({ file })}`,
    ),
    ...stringsOf(unhandledErrors).map((message) => `unhandled error: ${message}${replay({})}`),
  ].map((problem) => `${taskId}: ${problem}`);
  if (tests.length === 0 && problems.length === 0) problems.push(`${taskId}: didn't run any tests`);
  if (success !== true && problems.length === 0) {
    problems.push(`${taskId}: errors occurred outside the tests`);
  }
  const skips = tests.filter(isSkipped).map((test) => `${taskId}: ${titleWithReason(test)}`);
  return {
    passed: tests.filter(({ status }) => status === "passed").length,
    failed: problems.length,
    problems,
    skips,
  };
}

/**
 * Returns the test counts for a CI step. The step only passes if its summary has no failures and it
 * exited with code 0.
 */
export function countSuite({ name, exitCode, summary = "" }: CiStep): Result {
  const fields = fieldsOf(summary);
  const { passed, failed } = fields;
  if (!isCount(passed) || !isCount(failed)) return failure(`${name}: didn't write a summary`);
  // The step has already printed these problems, but repeat them so that they're at the end of the
  // log.
  const problems = stringsOf(fields["problems"]);
  if (failed > 0 && problems.length === 0) problems.push(`${name}: ${failed} failed`);
  if (failed === 0 && exitCode !== "0") problems.push(`${name} exited with code ${exitCode}`);
  if (passed === 0) problems.push(`${name}: no tests passed`);
  const skips = stringsOf(fields["skips"]);
  return { passed, failed: Math.max(failed, problems.length), problems, skips };
}

/** Counts any other CI step as a single test. */
export function countCheck({ name, exitCode }: CiStep): Result {
  if (exitCode === "0") return { ...nothing, passed: 1 };
  return failure(`${name} exited with code ${exitCode}`);
}

/** Prints the skipped tests, the failures and finally the totals, and sets the exit code. */
export function finish(total: Result): void {
  console.log("");
  for (const line of describeSkips(total.skips)) console.log(line);
  for (const problem of total.problems) console.log(`✗ ${problem}`);
  console.log(describeCounts(total));
  process.exitCode = total.failed === 0 ? 0 : 1;
}

/**
 * Groups skipped tests into one line per reason. The individual titles are in reports/summary.json.
 */
export function describeSkips(skips: readonly string[]): string[] {
  const byReason = Map.groupBy(skips, (title) => skippedWithReason.exec(title)?.[1] ?? title);
  return [...byReason].map(([reason, titles]) => `– ${titles.length} skipped: ${reason}`);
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

/** Includes the first line of the error, because CI services may only show the end of the log. */
function describeFailure({ status, fullName, failureMessages = [] }: Assertion): string {
  const reasons = failureMessages.slice(0, 1).flatMap((message) => message.split("\n", 1));
  return [status, fullName, ...reasons].join(": ");
}

function titleWithReason({ fullName, meta }: Assertion): string {
  return meta?.skipReason === undefined ? fullName : `${fullName} (skipped: ${meta.skipReason})`;
}

function isSkipped({ status }: Assertion): boolean {
  return status === "skipped" || status === "pending";
}

function isFailure(test: Assertion): boolean {
  return test.status !== "passed" && !isSkipped(test);
}

function isCount(value: unknown): value is number {
  return Number.isInteger(value);
}

function stringsOf(list: unknown): string[] {
  return Array.isArray(list) ? list.map(String) : [];
}

/** Returns an empty object if the text isn't valid JSON. */
function fieldsOf(text: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(text));
  } catch {
    return {};
  }
}
