// Accounts for each mutant of a file: a test catches it, it is listed as equivalent, or it is open.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { MutantResult } from "@stryker-mutator/api/core";
import { parse } from "yaml";
import { describeAll } from "./descriptions.ts";

/** Mutants that no test can catch, because the code behaves the same with them. */
export type Equivalents = { readonly reason: string; readonly mutants: readonly string[] };

export type Account = {
  readonly failedTest: number;
  /** The mutants with which a test did not end, or its process crashed. */
  readonly stoppedTest: number;
  readonly equivalent: number;
  /** What remains to do, one line for each mutant. */
  readonly problems: readonly string[];
};

/** Reads the list in equivalent/ that belongs to a source file, such as "core/rules/commit.ts". */
export function readEquivalents(name: string): readonly Equivalents[] {
  const path = join(
    import.meta.dirname,
    "../../mutants/equivalent",
    name.replace(/\.ts$/, ".yaml"),
  );
  return existsSync(path) ? (parse(readFileSync(path, "utf8")) as Equivalents[]) : [];
}

export function accountFor(
  mutants: readonly MutantResult[],
  source: string,
  equivalents: readonly Equivalents[],
): Account {
  const unmatched = new Set(equivalents.flatMap((group) => group.mutants));
  const account = { failedTest: 0, stoppedTest: 0, equivalent: 0, problems: [] as string[] };
  for (const [{ status, location }, description] of describeAll(mutants, source)) {
    if (status === "Killed") account.failedTest += 1;
    else if (status === "Timeout" || status === "RuntimeError") account.stoppedTest += 1;
    else if (unmatched.delete(description)) account.equivalent += 1;
    else {
      const verdict = status === "NoCoverage" ? "not reached" : "survives";
      account.problems.push(`line ${location.start.line}, ${verdict}: ${description}`);
    }
  }
  for (const description of unmatched) {
    account.problems.push(`listed as equivalent, but caught or gone: ${description}`);
  }
  return account;
}
