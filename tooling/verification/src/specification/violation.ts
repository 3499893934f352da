// Checks an invariant in this process. Quint needs several seconds to start, so this is three times
// faster than `simulate` for the short runs that look for planted mistakes.

import {
  load,
  parse,
  runSimulator,
  typecheck,
} from "@informalsystems/quint/dist/src/cliCommands.js";
import type { Simulation } from "./quint.ts";

/** Returns true if a run violates an invariant. Throws if the specification has an error. */
export async function findsViolation(simulation: Simulation): Promise<boolean> {
  const { file, init = "init", step = "step", invariants, seed, runs, steps } = simulation;
  const loaded = await load({
    input: file,
    backend: "typescript",
    init,
    step,
    invariants,
    witnesses: [],
    seed: BigInt(seed),
    maxSamples: runs,
    maxSteps: steps,
    // The simulation ends at the first violation.
    nTraces: 1,
    verbosity: 0,
  });
  const parsed = await loaded.asyncChain(parse);
  const checked = await parsed.asyncChain(typecheck);
  const result = await checked.asyncChain(runSimulator);
  if (result.isRight()) return false;
  const { msg, stage } = result.value;
  if (stage.status === "violation") return true;
  const explanations = stage.errors.map(({ explanation }) => explanation);
  throw new Error([`Quint could not simulate ${file}: ${msg}`, ...explanations].join("\n"));
}
