// A test framework for the conformance suites that declares only their cases with child processes.
// The fast tests of an adapter run all other cases.
import { test } from "vitest";

const GROUP = "in a child process";

type Body = () => Promise<void> | void;

let isInGroup = false;
let suiteTitle = "";

export const onlyChildProcesses = {
  describe(title: string, body: () => void): void {
    if (title.endsWith(" contract")) suiteTitle = title;
    isInGroup = title === GROUP;
    body();
    isInGroup = false;
  },
  test(title: string, body: Body): void {
    if (isInGroup) test(`${suiteTitle}: ${title}`, body);
  },
};
