// `pnpm mutants`: mutates the core and the layer of effects, and fails unless every mutant is
// caught by a test or listed as equivalent.

import { execFileSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { MutantResult } from "@stryker-mutator/api/core";
import { root } from "../../checks/src/workspace.ts";
import { type Account, accountFor, readEquivalents } from "./account.ts";
import { mutate } from "./stryker.ts";
import { type Target, targets } from "./targets.ts";

const USAGE = `Usage: pnpm mutants [--processes N] [PREFIX...]
A PREFIX selects source files, as in "core", "effects/leader" or "core/rules/commit.ts".`;

const { values, positionals: prefixes } = parseArgs({
  options: { processes: { type: "string", default: String(availableParallelism()) } },
  allowPositionals: true,
});
const concurrency = Number(values.processes);
process.chdir(root);

const sources = Object.entries(targets).flatMap(([name, target]) => sourcesOf(name, target));
const unknown = prefixes.find((prefix) => !sources.some(({ name }) => name.startsWith(prefix)));
if (unknown !== undefined) fail(`No source file begins with "${unknown}".`);
if (!Number.isInteger(concurrency) || concurrency < 1) fail("--processes needs a number from 1.");

const selected = sources.filter(
  ({ name }) => prefixes.length === 0 || prefixes.some((prefix) => name.startsWith(prefix)),
);
const commit = execFileSync("git", ["describe", "--always", "--dirty", "--exclude=*"]);
console.log(`${new Date().toISOString().slice(0, 10)}, commit ${String(commit).trim()}`);
for (const [name, target] of Object.entries(targets)) {
  const files = selected.filter((source) => source.target === target);
  if (files.length === 0) continue;
  const paths = files.map(({ path }) => path);
  const mutants = await mutate(paths, target, { concurrency });
  const accounts = files.map((file) => report(file, mutants));
  console.log(`${files.length} files of ${name}: ${summary(accounts)}`);
}

type Source = { readonly name: string; readonly path: string; readonly target: Target };

function sourcesOf(targetName: string, target: Target): readonly Source[] {
  return globSync("**/*.ts", { cwd: target.folder })
    .toSorted()
    .map((file) => ({ name: join(targetName, file), path: join(target.folder, file), target }));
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
  const share = `${percent} %, ${stopped} by a timeout or crash`;
  return `${caught} caught (${share}), ${equivalent} equivalent, ${open} open`;
}

function fail(message: string): never {
  console.error(`${message}\n${USAGE}`);
  process.exit(2);
}
