// Hunts one mutant: runs seeds until a property detects its mistake.
import type { Mutant } from "./mutant.ts";
import { runMutated } from "./run-mutated.ts";

/** The result of a hunt. */
export type Finding =
  | {
      readonly found: true;
      /** The number of seeds that were tried, including the failing seed. */
      readonly seeds: number;
      readonly seed: number;
      readonly property: string;
      readonly finding: string;
    }
  | { readonly found: false; readonly seeds: number };

type Range = { readonly firstSeed?: number; readonly seeds: number };

/**
 * Simulates clusters with a mistake until a property is violated. An "unexpected stop" comes from
 * the node's own assertions and does not test the checkers, so the hunt continues with the next
 * seed.
 */
export async function hunt(mutant: Mutant, range: Range): Promise<Finding> {
  const finding = await huntAnything(mutant, range);
  if (!finding.found || finding.property !== "unexpected stop") return finding;
  const seeds = range.seeds - finding.seeds;
  const later =
    seeds > 0 ? await hunt(mutant, { ...range, firstSeed: finding.seed + 1, seeds }) : finding;
  return later.found && later.property !== "unexpected stop"
    ? { ...later, seeds: finding.seeds + later.seeds }
    : finding;
}

async function huntAnything(mutant: Mutant, { firstSeed = 1, seeds }: Range): Promise<Finding> {
  const range = [String(firstSeed), String(seeds)];
  const { code, stdout, stderr } = await runMutated(mutant, "test/mutants/hunt-worker.ts", range);
  if (code !== 0) throw new Error(`the hunt for "${mutant.name}" ended with ${code}: ${stderr}`);
  return JSON.parse(stdout) as Finding;
}
