// Checks the paths on a command line, which are recognized by their placeholders in the help text.

import { checkPath } from "@quorate/contracts/internal";
import type { Command } from "commander";

const PLACEHOLDER = /<(?:file|directory|folder|path)>/;

/** Throws `QUORATE_OPTIONS_INVALID` if a path that was given to `command` fails `checkPath`. */
export function checkPathArguments(command: Command): void {
  const values = command.optsWithGlobals();
  for (const option of command.options) {
    const value: unknown = values[option.attributeName()];
    if (typeof value !== "string" || !PLACEHOLDER.test(option.flags)) continue;
    checkPath(`--${option.name()}`, value);
  }
  for (const [at, argument] of command.registeredArguments.entries()) {
    const value: unknown = command.processedArgs[at];
    const name = `<${argument.name()}>`;
    if (typeof value === "string" && PLACEHOLDER.test(name)) checkPath(name, value);
  }
}
