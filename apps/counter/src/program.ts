// What the command `quorate` adds to the general command line.

import type { Cli } from "@quorate/cli";
import { addCounterCommands, addRegisterCommands } from "./commands/state-commands.ts";
import { manifest } from "./manifest.ts";

export const program = {
  version: manifest().version,
  service: async () => (await import("./service.ts")).definition,
  commands(cli: Cli): void {
    addCounterCommands(cli);
    addRegisterCommands(cli);
  },
};
