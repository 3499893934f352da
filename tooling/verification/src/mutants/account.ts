// Classifies each mutant in a file as caught by a test, listed as equivalent, or unresolved.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { MutantResult } from "@stryker-mutator/api/core";
import { parse } from "yaml";
import { describeAll } from "./descriptions.ts";

/** A group of mutants that no test can catch, because they don't change the code's behaviour. */
export type Equivalents = { readonly reason: string; readonly mutants: readonly string[] };

export type Account = {
  readonly failedTest: number;
  /** The number of mutants that made a test time out or crashed the test process. */
  readonly stoppedTest: number;
  readonly equivalent: number;
  /** One line for each unresolved mutant and each stale entry in the list of equivalent mutants. */
  readonly problems: readonly string[];
};

/** Reads the equivalent mutants listed for a source file, such as "core/rules/commit.ts". */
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
    account.problems.push(
      `listed as equivalent, but is now caught or no longer exists: ${description}`,
    );
  }
  return account;
}
