// Checks invariants by running Quint in the current process. This avoids several seconds of startup
// time, which makes it three times faster than `simulate` for the short runs that look for injected
// bugs.

import {
  load,
  parse,
  runSimulator,
  typecheck,
} from "@informalsystems/quint/dist/src/cliCommands.js";
import type { Simulation } from "./quint.ts";

/** Returns true if any run violates an invariant. Throws if the specification is invalid. */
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
    // Asking for a single trace makes the simulation stop at the first violation.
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
  throw new Error([`Quint failed to simulate "${file}": ${msg}`, ...explanations].join("\n"));
}
