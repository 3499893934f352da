// Searches the seeds for a failure of a cluster that rolls between builds.
import { type Build, registers, simulate, SimulationFailure } from "../../src/index.ts";

type Options = {
  readonly first?: number;
  readonly seeds: number;
  readonly passedOver?: readonly string[] | undefined;
};

/**
 * Simulates each seed in turn, starting from `first`, and returns the first failure. A single bug
 * can violate different properties depending on the seed. To look for a particular violation, list
 * the other properties in `passedOver`, and their failures will be ignored.
 */
export async function firstFailure(
  builds: readonly Build[],
  { first = 1, seeds, passedOver = [] }: Options,
): Promise<SimulationFailure | undefined> {
  const faults = { upgrade: 40, crash: 20, isolate: 10 };
  for (let seed = first; seed < first + seeds; seed++) {
    try {
      await simulate({ seed, builds, faults, thinkMs: 50, shrinkRuns: 0, ...registers() });
    } catch (error) {
      if (!(error instanceof SimulationFailure)) throw error;
      if (!passedOver.includes(error.property)) return error;
    }
  }
  return undefined;
}
