// A test framework shim that only registers the conformance tests that use child processes. All the
// other conformance tests run in an adapter's fast tier.
import { test as declareTest } from "vitest";

const GROUP = "in a child process";

/** The titles of the enclosing `describe` blocks, outermost first. */
const groups: string[] = [];

export const onlyChildProcesses = {
  describe(title: string, body: () => void): void {
    groups.push(title);
    body();
    groups.pop();
  },
  test(title: string, body: () => Promise<void> | void): void {
    // oxlint-disable-next-line vitest/expect-expect, vitest/no-conditional-tests -- a suite's case
    if (groups.includes(GROUP)) declareTest(`${groups[0]}: ${title}`, body);
  },
};
