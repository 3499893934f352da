// The guard for a job that the application calls from its own timer, such as `setInterval`.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { jobFields, type Work } from "../jobs/options.ts";
import { guardPeriods, type PeriodOptions } from "../jobs/periods.ts";
import type { Locks } from "../locks.ts";
import * as inputs from "../state/inputs.ts";

export type { PeriodOptions };

const periodOptions = schema.exactObject<PeriodOptions>({
  name: inputs.jobName,
  everyMs: inputs.everyMs,
  ...jobFields,
});

/**
 * Returns a function that runs `work`, unless a node has started it in the current period.
 * Throws `QUORATE_ARGUMENT_INVALID`.
 *
 * Call the function several times in each period. A timer with the length of the period drifts, and
 * would skip a period at some point. Only the first call in each period reaches the cluster.
 *
 * @example
 * setInterval(oncePer(locks(node), { name: "cleanup", everyMs: 60_000 }, cleanUp), 1000);
 */
export function oncePer(locks: Locks, options: PeriodOptions, work: Work): () => Promise<void> {
  checkArgument(schema.port("Locks", "runOnce"), "locks", locks);
  checkArgument(periodOptions, "options", options);
  checkArgument(schema.callback, "work", work);
  return guardPeriods(locks, options, work);
}
