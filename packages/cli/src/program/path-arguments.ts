// Checks the paths on a command line, which are recognized by their placeholders in the help text.

import { checkPath } from "@quorate/contracts/internal";
import type { Command } from "commander";

const PLACEHOLDER = /[<[](?:file|directory|folder|path)(?:\.{3})?[>\]]/;

/** Throws `QUORATE_OPTIONS_INVALID` if a path that was given to `command` fails `checkPath`. */
export function checkPathArguments(command: Command): void {
  const values = command.optsWithGlobals();
  for (const option of command.options) {
    if (PLACEHOLDER.test(option.flags)) {
      checkPaths(`--${option.name()}`, values[option.attributeName()]);
    }
  }
  for (const [at, argument] of command.registeredArguments.entries()) {
    const name = `<${argument.name()}>`;
    if (PLACEHOLDER.test(name)) checkPaths(name, command.processedArgs[at]);
  }
}

function checkPaths(name: string, value: unknown): void {
  for (const path of [value].flat()) {
    if (typeof path === "string") checkPath(name, path);
  }
}
