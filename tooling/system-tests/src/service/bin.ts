// The file that tests start as the command `quorate-counter`.
import { testedCommand } from "@quorate/demo/harness";

export const bin: string = testedCommand.at(-1) ?? "";
