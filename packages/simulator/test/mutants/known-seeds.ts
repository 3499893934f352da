// Remembers which seed detected each mutant. A hunt from seed 1 spends nearly all of its time on
// the seeds before that one, so the tests try it first. `pnpm mutants` updates the file.
import { readFileSync, writeFileSync } from "node:fs";
import { type Finding, hunt } from "./hunt.ts";
import type { Mutant } from "./mutant.ts";
import { mutants } from "./mutants.ts";

const file = new URL("known-seeds.json", import.meta.url);

/** The seeds by the names of their mutants. Written by `rememberSeed`. */
const knownSeeds = JSON.parse(readFileSync(file, "utf8")) as Record<string, number>;

/**
 * Like `hunt` among the seeds from 1 to `seeds`, but tries the known seed first. A change of the
 * sources can give that seed another run. The hunt then takes longer, and has the same verdict.
 */
export async function huntKnownSeedFirst(mutant: Mutant, seeds: number): Promise<Finding> {
  const firstSeed = knownSeeds[mutant.name];
  if (firstSeed !== undefined && firstSeed <= seeds) {
    const finding = await hunt(mutant, { firstSeed, seeds: 1 });
    if (finding.found && finding.property !== "unexpected stop") return finding;
    const remedy = "Run `pnpm -C packages/simulator mutants` to update it.";
    console.log(`The known seed misses "${mutant.name}". ${remedy}`);
  }
  return hunt(mutant, { seeds });
}

/** Writes the seed to the file, and drops the seeds of mutants that no longer exist. */
export function rememberSeed(mutant: Mutant, seed: number): void {
  knownSeeds[mutant.name] = seed;
  const names = mutants.map(({ name }) => name);
  writeFileSync(file, `${JSON.stringify(knownSeeds, names, 2)}\n`);
}
