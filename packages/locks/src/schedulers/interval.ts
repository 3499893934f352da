// The guard for jobs that the application triggers from its own timer, such as `setInterval`.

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
 * Returns a function that runs `work` unless some node has already started it in the current
 * period. Throws `QUORATE_ARGUMENT_INVALID` if an argument is invalid.
 *
 * Call the returned function several times per period, because a timer that only fires once per
 * period will drift and eventually skip one. Only the first call in each period contacts the
 * cluster.
 *
 * @example
 * setInterval(oncePer(locks(node), { name: "cleanup", everyMs: 60_000 }, cleanUp), 1000);
 */
export function oncePer(locks: Locks, options: PeriodOptions, work: Work): () => Promise<void> {
  checkArgument(schema.port("a `Locks` instance", "runOnce"), "locks", locks);
  checkArgument(periodOptions, "options", options);
  checkArgument(schema.callback, "work", work);
  return guardPeriods(locks, options, work);
}
