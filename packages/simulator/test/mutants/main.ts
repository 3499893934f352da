// The program behind `pnpm mutants`: hunts every mutant and prints the table. Arguments: seeds for each (default 2000), part of a
// name (default all). Exit code 1 if one survives.
import { hunt } from "./hunt.ts";
import { mutants } from "./mutants.ts";

const [seeds = "2000", part = ""] = process.argv.slice(2);
const chosen = mutants.filter(({ name }) => name.includes(part));
let survivors = 0;

const row = (...texts: readonly string[]): void => console.log(`| ${texts.join(" | ")} |`);
row("mutant", "found by", "after seeds");
row("---", "---", "---");
for (const mutant of chosen) {
  const finding = await hunt(mutant, { seeds: Number(seeds) });
  // A mistake that only breaks the program says nothing about the checkers: it has to be made anew, so that it runs.
  const isBroken = finding.found && finding.property === "unexpected stop";
  if (!finding.found || isBroken) survivors += 1;
  if (finding.found) row(mutant.name, finding.property, String(finding.seeds));
  else row(mutant.name, "**nothing**", `> ${finding.seeds}`);
}
console.log(`\n${chosen.length - survivors} of ${chosen.length} mutants were found`);
process.exitCode = survivors === 0 ? 0 : 1;
