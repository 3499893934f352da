// The process of one hunt. It simulates seeds with the planted mutant until a property is violated,
// and prints the finding as one line of JSON.
//
// Arguments: the first seed, and the number of seeds.
import { registers, simulate, simulateDeploys } from "../../src/index.ts";
import { simulateStall } from "../support/stalled-run.ts";
import type { Finding } from "./hunt.ts";
import { plantedMutant } from "./plant.ts";

const [firstSeed = "1", seeds = "100"] = process.argv.slice(2);
const {
  workload = "registers",
  faults = "swarm",
  leaseReaders = 0,
  deploys,
  stall,
  revertsLeader = false,
} = plantedMutant;

async function run(seed: number): Promise<void> {
  if (workload === "ledger") {
    const { simulateLedger } = await import("../ledger/simulate-ledger.ts");
    await simulateLedger(seed, faults === "swarm" ? {} : { faults });
    return;
  }
  if (workload === "deploys") {
    await simulateDeploys({ ...deploys, seed });
    return;
  }
  if (stall !== undefined) {
    await simulateStall(stall, seed);
    return;
  }
  const cluster = workload === "pair" ? { witness: true } : { nodes: seed % 2 === 0 ? 3 : 5 };
  const forwardsProposals = workload === "forwarding";
  const options = { seed, ...cluster, forwardsProposals, leaseReaders, shrinkRuns: 0 };
  await simulate({ ...options, faults, stall: false, revertsLeader, ...registers() });
}

let finding: Finding = { found: false, seeds: Number(seeds) };
for (let tried = 1; tried <= Number(seeds) && !finding.found; tried++) {
  const seed = Number(firstSeed) + tried - 1;
  try {
    await run(seed);
  } catch (error) {
    if (!isFailure(error)) throw error;
    finding = { found: true, seeds: tried, seed, property: error.property, finding: error.finding };
  }
}
console.log(JSON.stringify(finding));

function isFailure(
  error: unknown,
): error is { readonly property: string; readonly finding: string } {
  return error instanceof Error && "property" in error && "finding" in error;
}
