// Runs the long simulation, using different seeds each day. To replay a seed and see its events,
// run a command such as `nightly --first 17 --seeds 1 --trace`.

import { parseArgs } from "node:util";
import { chooseNightlySeed, moveSeed } from "@quorate/repo/seeds";
import { simulate } from "./simulate.ts";
import type { Counts } from "./world.ts";

console.log(`QUORATE_SEED=${chooseNightlySeed()}`);
const { values } = parseArgs({
  options: {
    first: { type: "string", default: String(moveSeed(1)) },
    seeds: { type: "string", default: "1500" },
    trace: { type: "boolean", default: false },
  },
});
const first = Number(values.first);
const totals: Counts = {};
for (let seed = first; seed < first + Number(values.seeds); seed += 1) {
  const { counts, violations, trace } = await simulate(seed);
  for (const [name, count] of Object.entries(counts)) totals[name] = (totals[name] ?? 0) + count;
  if (values.trace) console.log(trace.join("\n"));
  console.log(`seed ${seed}: ${violations.slice(0, 3).join("\n  ") || "passed"}`);
  if (violations.length > 0) process.exitCode = 1;
}
console.log(JSON.stringify(totals));
