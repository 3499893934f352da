// Runs a program of this package with a mistake in the packages that it imports.
import { type Ended, runProgramWith } from "../support/run-program.ts";
import type { Mutant } from "./mutant.ts";

const plant = new URL("plant.ts", import.meta.url);

/** Like `runProgram`. The processes that the program starts have the mistake too. */
export function runMutated(mutant: Mutant, path: string, args: readonly string[]): Promise<Ended> {
  const variables = {
    QUORATE_MUTANT: JSON.stringify(mutant),
    NODE_OPTIONS: `--import=${plant.href}`,
  };
  return runProgramWith({ variables }, path, args);
}
