// The file that tests start as the command `quorate-counter`.

import { testedCommand } from "@quorate/demo/fixtures";

export const bin: string = testedCommand.at(-1) ?? "";
