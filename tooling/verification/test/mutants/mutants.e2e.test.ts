// Stryker with this project's runner gives each mutant of a sample the right verdict.
import { readFileSync } from "node:fs";
import { root } from "@quorate/repo/workspace";
import { expect, test } from "vitest";
import { accountFor } from "../../src/mutants/account.ts";
import { mutate } from "../../src/mutants/stryker.ts";

test("mutants are caught, also in a constant or by a hang, and all others are reported", async () => {
  process.chdir(root);
  const folder = "tooling/verification/test/mutants/sample";
  const target = {
    folder,
    tests: [`${folder}/sample.checks.ts`],
    omittedTests: [],
    omittedTitles: [],
  };
  const mutants = await mutate([`${folder}/sample.ts`], target, {
    concurrency: 1,
    spareMs: 600_000,
  });
  const source = readFileSync(`${folder}/sample.ts`, "utf8");

  const open = [
    "line 16, not reached: export function untested(): boolean ⟦{ return true; } → {}⟧",
    "line 17, not reached: return ⟦true → false⟧;",
    "line 20, survives: export const testedUnreliably = ⟦(): number => 1 → () => undefined⟧;",
  ];
  expect(accountFor(mutants, source, [])).toEqual({
    failedTest: 8,
    stoppedTest: 0,
    equivalent: 0,
    problems: ["line 9, survives: return ⟦a > b → a >= b⟧ ? a : b;", ...open],
  });

  const listed = ["return ⟦a > b → a >= b⟧ ? a : b;", "return ⟦a > b → true⟧ ? a : b;"];
  expect(accountFor(mutants, source, [{ reason: "A tie.", mutants: listed }])).toMatchObject({
    equivalent: 1,
    problems: [
      ...open,
      `listed as equivalent, but is now caught or no longer exists: ${listed[1]}`,
    ],
  });
});
