// Collects the cases of a suite, and passes those that apply to the test framework.
//
// A case that cannot run is listed with the reason, and does not become a test. As a passed
// test it would look verified. As a skipped test it would hide the tests that should have run.

/** Declares a test, which fails if its body throws or rejects. */
type TestFunction = (
  title: string,
  body: () => Promise<void> | void,
  timeoutMs?: number,
) => unknown;

/**
 * Replaces the five seconds of vitest and jest, which a test with child processes exceeds. A test
 * that hangs has a shorter deadline of its own. node:test ignores this argument, and has no limit.
 */
const TIMEOUT_MS = 3_600_000;

/** The functions that declare a suite, from node:test, vitest or jest. */
export type TestFramework = {
  readonly describe: (title: string, body: () => void) => unknown;
  readonly test: TestFunction;
  /**
   * `after` of node:test, or `afterAll` of vitest or jest. With it, the suite reports what it has
   * not checked in the last lines of the run, instead of among the results.
   */
  readonly after?: (hook: () => void) => unknown;
  /** Prints what the suite has not checked. Default: `console.log`. */
  readonly log?: (text: string) => void;
};

/** The cases of one suite. The framework receives nothing before `register`. */
export class TestPlan {
  readonly #framework: TestFramework;
  readonly #omitted: string[] = [];
  /** Each function passes one test or one group to the framework. */
  readonly #registrations: (() => unknown)[] = [];

  /** The texts that wait for the end of the run. Undefined if the framework has no `after`. */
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
    // vitest fails a group without tests.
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
