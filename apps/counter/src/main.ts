// The `quorate-counter` CLI, which extends @quorate/cli with commands for counters and registers.

import { type CliOptions, runCli } from "@quorate/cli";
import { adapters } from "./adapters.ts";
import { addCounterCommands } from "./commands/counter.ts";
import { addExportCommand } from "./commands/export.ts";
import { addImportCommand } from "./commands/import.ts";
import { addRegisterCommands } from "./commands/register.ts";
import { definition } from "./definition.ts";
import type { ServiceState } from "./state/service-state.ts";

export { adapters };

/**
 * Only for `bin.ts`, which is bundled separately and must use the same copy of Hono's adapter as
 * the server.
 *
 * @internal
 */
export { useLightweightResponses } from "./lightweight-responses.ts";

/** The `runCli` options that define `quorate-counter`. */
export const program: CliOptions<ServiceState> = {
  ...definition,
  name: "quorate-counter",
  description: "Replicated counters and registers.",
  adapters,
  commands(cli) {
    addCounterCommands(cli);
    addRegisterCommands(cli);
    addExportCommand(cli);
    addImportCommand(cli);
  },
};

/** Runs the command given on the command line, then exits the process. Called by `bin.ts`. */
export function main(descriptors: readonly number[]): Promise<never> {
  return runCli({ ...program, descriptors });
}
