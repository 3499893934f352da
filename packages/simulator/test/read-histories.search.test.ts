// The checker "fresh reads" knows how a read is confirmed, so it could share a mistake with the
// core. Here all checkers are off, and only the calls and results of the clients are judged.
import { expect, test } from "vitest";
import type { Edit } from "./mutants/mutant.ts";
import { readMutants } from "./mutants/read-mutants.ts";
import { runMutated } from "./mutants/run-mutated.ts";
import { verdictIn } from "./support/read-history.ts";

const withoutCheckers: Edit = {
  package: "simulator",
  file: "checkers/inspector.ts",
  find: "Object.entries(checkers)",
  replace: "[]",
};

test.each(readMutants)(
  "a history shows that a server $name",
  async ({ name, edits, situation }) => {
    const mutant = { name, edits: [...edits, withoutCheckers] };
    const args = [JSON.stringify(situation)];
    const { stdout, stderr } = await runMutated(mutant, "test/mutants/history-worker.ts", args);
    const seed = Number(stdout);
    expect(seed, `the first seed with a stale read\n${stderr}`).toBeGreaterThan(0);
    expect(await verdictIn(situation, seed), "without the mistake").toBe("linearizable");
  },
);
