// A test framework for the conformance suites that declares only their cases with child processes.
// The fast tests of an adapter run all other cases.
import { test as declareTest } from "vitest";

const GROUP = "in a child process";

/** The titles of the groups around the case that a suite is declaring. */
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
