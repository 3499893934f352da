// Collects the cases of a suite, and passes those that apply to the test framework.
//
// A case that does not apply is listed with the reason, and does not become a test. As a passed
// test it would look verified. As a skipped test it would hide the tests that should have run.

/** Declares a test, which fails if its body throws or rejects. */
type TestFunction = (title: string, body: () => Promise<void> | void) => unknown;

/** The functions that declare a suite. Pass `{ describe, test }` of vitest, node:test or jest. */
export type TestFramework = {
  readonly describe: (title: string, body: () => void) => unknown;
  readonly test: TestFunction;
  /** Prints the list of the cases that do not apply to the adapter. Default: `console.log`. */
  readonly log?: (text: string) => void;
};

/** The cases of one suite. The framework receives nothing before `register`. */
export class TestPlan {
  readonly #framework: TestFramework;
  readonly #omitted: string[] = [];
  /** Each function passes one test or one group to the framework. */
  readonly #registrations: (() => unknown)[] = [];

  constructor(framework: TestFramework) {
    this.#framework = framework;
  }

  test(title: string, body: () => Promise<void>): void {
    this.#registrations.push(() => this.#framework.test(title, body));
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
  }

  listOmitted(heading: string): void {
    if (this.#omitted.length === 0) return;
    const { log = console.log } = this.#framework;
    log([heading, ...this.#omitted].join("\n"));
  }
}
