// The program behind `pnpm mutants`. It hunts every mutant and prints a table. The exit code is 1
// if a mutant survives. It writes the seed that detects each mutant to `known-seeds.json`.
//
// Arguments: the number of seeds for each mutant (default 2000), and a part of a name to select
// mutants.
import { hunt } from "./hunt.ts";
import { rememberSeed } from "./known-seeds.ts";
import { mutants } from "./mutants.ts";

const [seeds = "2000", part = ""] = process.argv.slice(2);
const chosen = mutants.filter(({ name }) => name.includes(part));
let survivors = 0;

const row = (...texts: readonly string[]): void => console.log(`| ${texts.join(" | ")} |`);
row("mutant", "found by", "after seeds");
row("---", "---", "---");
for (const mutant of chosen) {
  const finding = await hunt(mutant, { seeds: Number(seeds) });
  // A mutant that only stops the node does not test the checkers. It must be rewritten.
  const isBroken = finding.found && finding.property === "unexpected stop";
  if (!finding.found || isBroken) survivors += 1;
  else rememberSeed(mutant, finding.seed);
  if (finding.found) row(mutant.name, finding.property, String(finding.seeds));
  else row(mutant.name, "**nothing**", `> ${finding.seeds}`);
}
console.log(`\n${chosen.length - survivors} of ${chosen.length} mutants were found`);
process.exitCode = survivors === 0 ? 0 : 1;
