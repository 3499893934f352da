// The command `quorate`: the general command line with the verbs for counters and registers.

import { runProcess as runProgram } from "@quorate/cli";
import type { Transport } from "@quorate/contracts";
import { program } from "./program.ts";

/** Runs the command of this process, then ends the process. */
export function runProcess(
  wrap: (transport: Transport) => Transport,
  descriptors: readonly number[] = [],
): Promise<never> {
  return runProgram(program, wrap, descriptors);
}
