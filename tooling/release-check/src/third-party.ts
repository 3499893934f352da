// The published storage suite passes a correct storage of a third party, and names each deliberate mistake in it.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { type Command, type Ended, run, start } from "../../programs/src/processes.ts";
import { assertNone, check, forAll } from "./checks.ts";

/** A mistake of the example, and the expected report: the law that it breaks, and how. */
export interface ExpectedFailure {
  readonly mistake: string;
  readonly law: string;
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

/** `cwd` is a project that has installed only the contracts. */
export async function checkThirdParty(cwd: string): Promise<void> {
  cpSync(join(import.meta.dirname, "../programs"), join(cwd, "programs"), { recursive: true });
  const suite: Command = [process.execPath, "--test-reporter=tap", "programs/diary-suite.ts"];
  const placeOf = (mistake: string) => ({
    cwd,
    env: { DIARY_MISTAKE: mistake, DIARY_FOLDER: cwd },
  });
  await Promise.all([
    check("a correct storage passes the tests of crashes and damaged files", () =>
      run(suite, placeOf("none")),
    ),
    forAll(expectedFailures, (expected) =>
      check(`the suite explains the failure of a storage that ${expected.mistake}`, async () =>
        assertNone(failureProblems(expected, await start(suite, placeOf(expected.mistake)).ended)),
      ),
    ),
  ]);
}

/** Returns the problems of a run that had to fail: it passed, or its report does not explain the mistake. */
export function failureProblems(
  expected: ExpectedFailure,
  { exitCode, output }: Ended,
): readonly string[] {
  const { mistake, law, says } = expected;
  if (exitCode === 0) return [`a storage that ${mistake} passed the suite`];
  if (exitCode === undefined) return [`the suite did not end by itself:\n${output.slice(-2000)}`];
  const failed = new RegExp(`^ *not ok \\d+ - ${law.replaceAll(/[^\w ,]/g, "\\$&")}$`, "m");
  return [
    ...(failed.test(output) ? [] : [`the law "${law}" did not fail`]),
    ...(says.test(output) ? [] : [`no failure says ${String(says)}`]),
  ];
}
