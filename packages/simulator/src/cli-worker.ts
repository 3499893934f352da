// A worker thread of `quorate-simulate`: runs each seed that it receives, and sends back its totals.

import { parentPort, workerData } from "node:worker_threads";
import type { Build } from "./builds/build.ts";
import { type CliTotals, emptyTotals } from "./cli-totals.ts";
import { SimulationFailure } from "./failure.ts";
import type { FaultChoice } from "./faults/fault-options.ts";
import { simulate } from "./simulate.ts";
import { registers } from "./workload/registers.ts";

/** The options that all seeds have in common. */
export type CliTask = {
  /** Default: 3, 5 and 7 in turn. */
  readonly nodes: number | undefined;
  readonly durationMs: number;
  readonly thinkMs: number;
  readonly faults: FaultChoice;
  /** URL of a module that exports `builds`. */
  readonly builds: string | undefined;
  /** Every so many seeds, the run is repeated and the traces are compared; 0 for never. */
  readonly rerunEvery: number;
};

/** The totals of one seed, with the message of its failure if it has one. */
export type SeedReport = CliTotals & { readonly failure?: string };

parentPort?.on("message", (seed: number) => {
  void runSeed(seed, workerData as CliTask).then((report) => parentPort?.postMessage(report, []));
});

async function runSeed(
  seed: number,
  { rerunEvery, builds, nodes, ...task }: CliTask,
): Promise<SeedReport> {
  const failed = (failure: string) => ({ seeds: 1, failures: 1, failedSeeds: [seed], failure });
  try {
    const options = {
      ...task,
      seed,
      nodes: nodes ?? 3 + 2 * (seed % 3),
      ...(await loadBuilds(builds)),
      ...registers(),
    };
    const { simulatedMs, recoveryMs, operations, events, faults, reached, traceHash } =
      await simulate(options);
    const reruns = rerunEvery > 0 && seed % rerunEvery === 0 ? 1 : 0;
    const isSame = reruns === 0 || (await simulate(options)).traceHash === traceHash;
    const sums = {
      simulatedMs,
      operations: operations.ok,
      events,
      faults,
      reached,
      reruns,
      maxRecoveryMs: recoveryMs,
    };
    return {
      ...emptyTotals,
      ...sums,
      seeds: 1,
      ...(!isSame && failed(`seed ${seed} gave two different traces`)),
    };
  } catch (error) {
    const failure =
      error instanceof SimulationFailure ? error.message : `seed ${seed}: ${String(error)}`;
    return { ...emptyTotals, ...failed(failure) };
  }
}

/** Returns the option `builds` of `simulate` from the module at a URL; nothing without one. */
export async function loadBuilds(
  url: string | undefined,
): Promise<{ readonly builds?: readonly Build[] }> {
  if (url === undefined) return {};
  // `simulate` checks the items of the list.
  const { builds } = (await import(url)) as { readonly builds: readonly Build[] };
  if (!Array.isArray(builds)) throw new RangeError(`${url} exports no list "builds"`);
  return { builds };
}
