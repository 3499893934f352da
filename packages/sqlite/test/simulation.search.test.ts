// Capture, hold, apply and undo under all faults. See simulation/simulate.ts. `pnpm nightly` runs
// many more seeds, and `pnpm nightly --first 17 --seeds 1 --trace` shows the events of one.

import { reportSeed } from "@quorate/repo/progress";
import { moveSeed, pinnedSeeds, seedsOf } from "@quorate/repo/seeds";
import { expect, it } from "vitest";
import { operationWeights } from "./simulation/callers.ts";
import { faultNames } from "./simulation/nemesis.ts";
import { type Run, simulate } from "./simulation/simulate.ts";
import { situations } from "./simulation/situations.ts";

const SEEDS = 10;
const seeds = seedsOf(SEEDS);
const runs = new Map<number, Promise<Run>>();

function runOf(seed: number): Promise<Run> {
  const run = runs.get(seed) ?? simulate(seed);
  runs.set(seed, run);
  return run;
}

it.each(seeds)("keeps all guarantees under the faults of the seed %i", async (seed) => {
  const { violations } = await runOf(seed);

  expect(violations).toEqual([]);
});

it("reaches every fault, every operation and every hard situation", async () => {
  const required = [
    ...faultNames,
    ...Object.keys(operationWeights),
    ...Object.values(situations),
    "writes during faults",
    "rollbacks",
    "lease reads after a suspension",
    "linearizable reads after a suspension",
    "outages of a leader",
    "outages of a follower",
    "rejected proposals",
    "crashes in a checkpoint or a transfer",
    "SQLITE_CONSTRAINT_TRIGGER (none)",
    "QUORATE_TRANSACTION_LOST (none)",
    "QUORATE_PROPOSAL_TIMEOUT (unknown)",
  ];
  const missing = new Set(required);
  // If the regular seeds miss one of the required faults, keep going with extra seeds. The extra
  // seeds are the same on every run, so an unlucky set of regular seeds can't fail this test.
  for (const seed of [...seeds, ...pinnedSeeds(2 * SEEDS)]) {
    if (missing.size === 0) break;
    reportSeed(seed);
    const { counts, violations } = await runOf(seed);
    expect(violations).toEqual([]);
    for (const name of Object.keys(counts)) missing.delete(name);
  }

  expect([...missing]).toEqual([]);
});

it("has the same events and the same files when a seed is repeated", async () => {
  const { trace } = await runOf(moveSeed(1));

  const repeated = await simulate(moveSeed(1));

  expect(repeated.trace).toEqual(trace);
});
