// The worker thread for `quorate-simulate`. It runs each seed it's sent and replies with that
// seed's totals.

import { parentPort, workerData } from "node:worker_threads";
import { codeOf, messageOf } from "@quorate/contracts";
import type { Build } from "../builds/build.ts";
import { simulateDeploys } from "../deploys/simulate-deploys.ts";
import type { FaultChoice } from "../faults/fault-options.ts";
import { simulate } from "../simulate.ts";
import { registers } from "../workload/registers.ts";
import { type CliTotals, emptyTotals } from "./totals.ts";

/** Options that apply to every seed. */
export type CliTask = {
  /** If true, runs `simulateDeploys`, which only uses the seed. */
  readonly deploys: boolean;
  readonly witness: boolean;
  /** Defaults to 2 with a witness. Otherwise the default cycles through 3, 5 and 7. */
  readonly nodes: number | undefined;
  readonly durationMs: number;
  readonly thinkMs: number;
  readonly faults: FaultChoice;
  /** The URL of a module that exports `builds`. */
  readonly builds: string | undefined;
  /**
   * Seeds that are a multiple of this number are run twice, and their traces are compared. Use 0 to
   * disable reruns.
   */
  readonly rerunEvery: number;
};

/** The totals for one seed, plus the error message if the run failed. */
export type SeedReport = CliTotals & { readonly failure?: string };

type Run = Partial<CliTotals> & { readonly traceHash: string };

parentPort?.on("message", (seed: number) => {
  void runSeed(seed, workerData as CliTask).then((report) => parentPort?.postMessage(report, []));
});

async function runSeed(seed: number, task: CliTask): Promise<SeedReport> {
  const failed = (failure: string) => ({ seeds: 1, failures: 1, failedSeeds: [seed], failure });
  const run = () => (task.deploys ? runDeploys(seed) : runRegisters(seed, task));
  try {
    const { traceHash, ...sums } = await run();
    const reruns = task.rerunEvery > 0 && seed % task.rerunEvery === 0 ? 1 : 0;
    const isSame = reruns === 0 || (await run()).traceHash === traceHash;
    const report = { ...emptyTotals, ...sums, reruns, seeds: 1 };
    return isSame ? report : { ...report, ...failed(`seed ${seed} produced two different traces`) };
  } catch (error) {
    const isViolation = codeOf(error) === "QUORATE_SIMULATION_FAILED";
    const failure = isViolation ? messageOf(error) : `seed ${seed}: ${String(error)}`;
    return { ...emptyTotals, ...failed(failure) };
  }
}

async function runRegisters(seed: number, task: CliTask): Promise<Run> {
  const result = await simulate({
    seed,
    nodes: task.nodes ?? (task.witness ? 2 : 3 + 2 * (seed % 3)),
    witness: task.witness,
    durationMs: task.durationMs,
    thinkMs: task.thinkMs,
    faults: task.faults,
    revertsLeader: task.faults === "swarm" && seed % 10 === 0,
    ...(await loadBuilds(task.builds)),
    ...registers(),
  });
  const { simulatedMs, recoveryMs, operations, events, faults, reached, traceHash } = result;
  const counts = { operations: operations.ok, events, faults, reached };
  return { ...counts, simulatedMs, maxRecoveryMs: recoveryMs, traceHash };
}

/** Runs a deploy simulation, counting each step as one fault. */
async function runDeploys(seed: number): Promise<Run> {
  const result = await simulateDeploys({ seed });
  const { simulatedMs, longestPauseMs, acknowledgedWrites, events, traceHash } = result;
  const faults: Record<string, number> = {};
  for (const step of result.steps) faults[step] = (faults[step] ?? 0) + 1;
  const counts = { operations: acknowledgedWrites, events, faults };
  return { ...counts, simulatedMs, maxRecoveryMs: longestPauseMs, traceHash };
}

/**
 * Loads the `builds` option for `simulate` from a module. Returns an empty object if there's no
 * URL.
 */
export async function loadBuilds(
  url: string | undefined,
): Promise<{ readonly builds?: readonly Build[] }> {
  if (url === undefined) return {};
  // `simulate` validates the individual builds, so only check for an array here.
  const { builds } = (await import(url)) as { readonly builds: readonly Build[] };
  if (!Array.isArray(builds)) {
    throw new RangeError(`module "${url}" must export an array named \`builds\``);
  }
  return { builds };
}
