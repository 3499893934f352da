// The program behind `pnpm ledger`: runs many seeds of the ledger, and prints each failure and the
// totals. Arguments: the first seed (default 1), the number of seeds (default 1000).
import { SimulationFailure } from "../../src/index.ts";
import { simulateLedger } from "./simulate-ledger.ts";

const [firstSeed = 1, seeds = 1000] = process.argv.slice(2).map(Number);
const totals: Record<string, number> = {};

for (let seed = firstSeed; seed < firstSeed + seeds; seed += 1) {
  try {
    const { counts, committed } = await simulateLedger(seed);
    for (const [name, count] of Object.entries({ ...counts, committed, passed: 1 })) {
      totals[name] = (totals[name] ?? 0) + count;
    }
  } catch (error) {
    if (!(error instanceof SimulationFailure)) throw error;
    console.log(seeds === 1 ? error.message : `seed ${seed}, ${error.property}: ${error.finding}`);
    process.exitCode = 1;
  }
}
console.log(JSON.stringify(totals));
