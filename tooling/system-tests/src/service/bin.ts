// The path of the script that tests run as the `quorate-counter` command.

import { testedCommand } from "@quorate/demo/fixtures";

export const bin: string = testedCommand.at(-1) ?? "";
