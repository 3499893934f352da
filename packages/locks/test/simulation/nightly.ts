// The long simulations: 500 hours of locks and a week of a job. `--hours`, `--first` (seed) and `--job-hours` select a part.

import { parseArgs } from "node:util";
import { simulateHolders } from "./holders.ts";
import { simulateSchedule } from "./schedule.ts";

const { values } = parseArgs({
  options: {
    hours: { type: "string", default: "500" },
    first: { type: "string", default: "1" },
    "job-hours": { type: "string", default: "168" },
  },
});
const totals: Record<string, number> = {};
let seed = Number(values.first);
for (; (totals["hours"] ?? 0) < Number(values.hours); seed += 1) {
  // Every fifth seed has the default timeouts. The others have heartbeats every 12 seconds, and last four hours.
  const { simulatedMs, counts, faults } = await simulateHolders({ seed, stretch: seed % 5 === 0 ? 1 : 240 });
  for (const [name, count] of Object.entries({ seeds: 1, hours: simulatedMs / 3_600_000, ...counts, ...faults })) {
    if (count > 0) totals[name] = (totals[name] ?? 0) + count;
  }
}
console.log(JSON.stringify(totals));
console.log(JSON.stringify(await simulateSchedule({ seed, hours: Number(values["job-hours"]) })));
