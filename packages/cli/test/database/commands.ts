// Runs the command line in the test's process.

import type { RunningService } from "@quorate/server";
import { reaching, type Run, runProgram } from "../support/run.ts";

/** The commands that ask a node reach `service`. */
export function quorate(argv: readonly string[], service?: RunningService): Promise<Run> {
  const nodes = service === undefined ? {} : { "127.0.0.1:8101": service };
  return runProgram({ name: "quorate", version: "1.0.0", state: {} }, argv, reaching(nodes));
}
