// Runs the long simulations, which cover 500 hours of locking and a week of scheduled jobs. Use
// `--hours` and `--job-hours` to change these durations. The seeds change every day unless you pass
// `--first`.
//
// Every fifth seed simulates one minute with Raft's default timeouts. For the other seeds, both the
// timeouts and the simulated duration are multiplied by `--stretch`, which covers more simulated
// time without using more CPU.

import { parseArgs } from "node:util";
import { chooseNightlySeed, moveSeed } from "@quorate/repo/seeds";
import { simulateHolders } from "./holders.ts";
import { simulateJobRules } from "./job-rules.ts";
import { simulateSchedule } from "./schedule.ts";

console.log(`QUORATE_SEED=${chooseNightlySeed()}`);
const { values } = parseArgs({
  options: {
    hours: { type: "string", default: "500" },
    first: { type: "string", default: String(moveSeed(1)) },
    stretch: { type: "string", default: "10" },
    "job-hours": { type: "string", default: "168" },
  },
});
const totals: Record<string, number> = {};
let seed = Number(values.first);
for (; (totals["hours"] ?? 0) < Number(values.hours); seed += 1) {
  const stretch = seed % 5 === 0 ? 1 : Number(values.stretch);
  const { simulatedMs, counts, faults } = await simulateHolders({ seed, stretch });
  const hours = simulatedMs / 3_600_000;
  const run = { seeds: 1, hours, [`hours at stretch ${stretch}`]: hours, ...counts, ...faults };
  for (const [name, count] of Object.entries(run)) {
    if (count > 0) totals[name] = (totals[name] ?? 0) + count;
  }
}
console.log(JSON.stringify(totals));
for (let position = 0; position < Number(values["job-hours"]); position += 1) {
  await simulateJobRules(seed + position);
}
console.log(JSON.stringify(await simulateSchedule({ seed, hours: Number(values["job-hours"]) })));
