// Searches the seeds for a failure of a cluster that rolls between builds.
import { type Build, registers, simulate, SimulationFailure } from "../../src/index.ts";

/**
 * Returns the first failure in the seeds from 1 on. One mistake may violate several properties, and
 * the seed decides which is reported. `passedOver` lists the properties to skip for that reason.
 */
export async function firstFailure(
  builds: readonly Build[],
  {
    seeds,
    passedOver = [],
  }: { readonly seeds: number; readonly passedOver?: readonly string[] | undefined },
): Promise<SimulationFailure | undefined> {
  const faults = { upgrade: 40, crash: 20, isolate: 10 };
  for (let seed = 1; seed <= seeds; seed++) {
    try {
      await simulate({ seed, builds, faults, thinkMs: 50, shrinkRuns: 0, ...registers() });
    } catch (error) {
      if (!(error instanceof SimulationFailure)) throw error;
      if (!passedOver.includes(error.property)) return error;
    }
  }
  return undefined;
}
