// Collects a suite's test cases and registers the applicable ones with the test framework.
//
// Cases that can't run are listed in a summary, with a reason, instead of being registered.
// Reporting them as passed would suggest that they had been verified, and reporting them as skipped
// would bury any skipped tests that really should have run.

/** Registers a test, which fails if its body throws or rejects. */
type TestFunction = (
  title: string,
  body: () => Promise<void> | void,
  timeoutMs?: number,
) => unknown;

/**
 * Overrides the five-second default in Vitest and Jest, which is too short for tests that spawn
 * child processes. Hangs are caught by each test's own, shorter deadline. `node:test` ignores this
 * argument and has no timeout by default.
 */
const TIMEOUT_MS = 3_600_000;

/** The test registration functions from `node:test`, Vitest or Jest. */
export type TestFramework = {
  readonly describe: (title: string, body: () => void) => unknown;
  readonly test: TestFunction;
  /**
   * Pass `after` from `node:test`, or `afterAll` from Vitest or Jest. If set, the list of things
   * that the suite couldn't check is printed at the end of the run instead of among the test
   * results.
   */
  readonly after?: (hook: () => void) => unknown;
  /** Prints the list of things that the suite couldn't check. Defaults to `console.log`. */
  readonly log?: (text: string) => void;
};

/** Buffers a suite's test cases. Nothing is passed to the framework until `register` is called. */
export class TestPlan {
  readonly #framework: TestFramework;
  readonly #omitted: string[] = [];
  /** Each function registers one test or group with the framework. */
  readonly #registrations: (() => unknown)[] = [];

  /**
   * Messages to print at the end of the run. Undefined if they should be printed immediately, for
   * example because there's no `after` hook.
   */
  #closingTexts: string[] | undefined;

  constructor(framework: TestFramework) {
    this.#framework = framework;
    if (framework.after !== undefined) this.#closingTexts = [];
  }

  test(title: string, body: () => Promise<void>): void {
    this.#registrations.push(() => this.#framework.test(title, body, TIMEOUT_MS));
  }

  omit({ title, reason }: { readonly title: string; readonly reason: string }): void {
    this.#omitted.push(`  - ${title} (reason: ${reason})`);
  }

  group(title: string, declare: () => void): void {
    const start = this.#registrations.length;
    declare();
    const members = this.#registrations.splice(start);
    // Drop empty groups, because Vitest reports them as failures.
    if (members.length === 0) return;
    const registerMembers = () => members.forEach((register) => register());
    this.#registrations.push(() => this.#framework.describe(title, registerMembers));
  }

  register(): void {
    for (const register of this.#registrations) register();
    this.#framework.after?.(() => {
      const texts = this.#closingTexts ?? [];
      this.#closingTexts = undefined;
      for (const text of texts) this.print(text);
    });
  }

  listOmitted(heading: string): void {
    if (this.#omitted.length === 0) return;
    this.print([heading, ...this.#omitted].join("\n"));
  }

  print(text: string): void {
    const { log = console.log } = this.#framework;
    if (this.#closingTexts === undefined) log(text);
    else this.#closingTexts.push(text);
  }
}
