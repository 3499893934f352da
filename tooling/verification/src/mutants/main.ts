// Entry point for `pnpm mutants`. Mutates the source files listed in targets.ts, and fails unless
// every mutant is either caught by a test or listed as equivalent.

import { globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import type { MutantResult } from "@stryker-mutator/api/core";
import { Command } from "commander";
import { dateAndCommit } from "../date-and-commit.ts";
import { type Account, accountFor, readEquivalents } from "./account.ts";
import { mutate } from "./stryker.ts";
import { type Target, targets } from "./targets.ts";

const command = new Command("pnpm mutants")
  .description("Makes small changes to the source code and checks that the tests catch each one.")
  .argument(
    "[prefix...]",
    'files to mutate, such as "core", "effects/leader" or "core/rules/commit.ts"',
  )
  .option(
    "--processes <count>",
    "number of test processes to run in parallel",
    String(availableParallelism()),
  )
  .showHelpAfterError()
  .parse();
const prefixes = command.args;
const concurrency = Number(command.opts<{ processes: string }>().processes);
if (!Number.isInteger(concurrency) || concurrency < 1) {
  command.error("error: `--processes` must be a positive integer.");
}
process.chdir(root);

const sources = Object.entries(targets).flatMap(([name, target]) => sourcesOf(name, target));
const unknown = prefixes.find((prefix) => !sources.some(({ name }) => name.startsWith(prefix)));
if (unknown !== undefined) {
  const aliases = Object.entries(targets).map(([name, { folder }]) => `"${name}" for ${folder}`);
  command.error(`error: no source file starts with "${unknown}". Use ${aliases.join(", or ")}.`);
}

const selected = sources.filter(
  ({ name }) => prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix)),
);
console.log(dateAndCommit(root));
for (const [name, target] of Object.entries(targets)) {
  const files = selected.filter((source) => source.target === target);
  if (files.length === 0) continue;
  const paths = files.map(({ path }) => path);
  console.error(
    `Mutating "${name}". Results will be printed once all of its mutants have been tested.`,
  );
  const mutants = await mutate(paths, target, { concurrency }).catch(stop);
  const accounts = files.map((file) => report(file, mutants));
  console.log(`Total for "${name}": ${summary(accounts)}`);
}

type Source = { readonly name: string; readonly path: string; readonly target: Target };

function sourcesOf(targetName: string, target: Target): readonly Source[] {
  const { folder, files = "**/*.ts", omittedFiles = [] } = target;
  return globSync(files, { cwd: folder, exclude: omittedFiles })
    .toSorted()
    .map((file) => ({ name: join(targetName, file), path: join(folder, file), target }));
}

function report({ name, path }: Source, mutants: readonly MutantResult[]): Account {
  const inFile = mutants.filter(({ fileName }) => fileName === join(root, path));
  const account = accountFor(inFile, readFileSync(path, "utf8"), readEquivalents(name));
  console.log([`${name}: ${summary([account])}`, ...account.problems].join("\n  "));
  if (account.problems.length > 0) process.exitCode = 1;
  return account;
}

function summary(accounts: readonly Account[]): string {
  const sum = (count: (account: Account) => number) =>
    accounts.reduce((total, account) => total + count(account), 0);
  const stopped = sum(({ stoppedTest }) => stoppedTest);
  const caught = sum(({ failedTest }) => failedTest) + stopped;
  const equivalent = sum((account) => account.equivalent);
  const open = sum(({ problems }) => problems.length);
  const percent = ((100 * caught) / Math.max(1, caught + equivalent + open)).toFixed(1);
  const share = `${percent}%, ${stopped} by timeout or crash`;
  return `${caught} caught (${share}), ${equivalent} equivalent, ${open} unresolved`;
}

/** Prints only a summary, because Stryker has already logged details such as which tests failed. */
function stop(error: unknown): never {
  const reason = error instanceof Error ? error.message : String(error);
  console.error(
    `Stryker failed: ${reason}\nAll tests must pass before you can run mutation testing.`,
  );
  process.exit(1);
}
