// Checks that the published conformance suite accepts a correct third-party storage, and explains
// each deliberate mistake in it.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { type Command, type Ended, run, start } from "@quorate/testkit/processes";
import { assertNone, check, forAll } from "./checks.ts";

/** A deliberate mistake of the example storage, and the report that the suite must give. */
export interface ExpectedFailure {
  readonly mistake: string;
  /** The title of the test that must fail. */
  readonly law: string;
  /** Matches the message of the failure. */
  readonly says: RegExp;
}

const expectedFailures: readonly ExpectedFailure[] = [
  {
    mistake: "loses the hard state",
    law: "the latest term and vote are kept",
    says: /hard state\.(term|votedFor): got .*, expected /,
  },
  {
    mistake: "acknowledges before storing",
    law: "after a crash at any time, the store has everything acknowledged, and no call in part",
    says: /A crash after "[^"]+" was acknowledged .*left an unexpected state/,
  },
];

/** Runs the suite in `cwd`, a project that has installed only the contracts. */
export async function checkThirdParty(cwd: string): Promise<void> {
  cpSync(join(import.meta.dirname, "../../programs"), join(cwd, "programs"), { recursive: true });
  const suite: Command = [process.execPath, "--test-reporter=tap", "programs/diary-suite.ts"];
  const placeOf = (mistake: string) => ({
    cwd,
    env: { DIARY_MISTAKE: mistake, DIARY_FOLDER: cwd },
  });
  await Promise.all([
    check("a correct storage passes the tests of crashes and corrupted files", () =>
      run(suite, placeOf("none")),
    ),
    forAll(expectedFailures, (expected) =>
      check(`the suite explains the failure of a storage that ${expected.mistake}`, async () =>
        assertNone(failureProblems(expected, await start(suite, placeOf(expected.mistake)).ended)),
      ),
    ),
  ]);
}

/**
 * Checks a run that had to fail. Returns a problem if it passed, or if its report does not explain
 * the mistake.
 */
export function failureProblems(
  expected: ExpectedFailure,
  { exitCode, output }: Ended,
): readonly string[] {
  const { mistake, law, says } = expected;
  if (exitCode === 0) return [`a storage that ${mistake} passed the suite`];
  if (exitCode === undefined) return [`the suite did not end by itself:\n${output.slice(-2000)}`];
  const failed = new RegExp(`^ *not ok \\d+ - ${law.replaceAll(/[^\w ,]/g, "\\$&")}$`, "m");
  const problems: string[] = [];
  if (!failed.test(output)) problems.push(`the law "${law}" did not fail`);
  if (!says.test(output)) problems.push(`no failure says ${String(says)}`);
  return problems;
}
