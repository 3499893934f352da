// Node decodes arguments and variables as UTF-8, and replaces all other bytes by U+FFFD. A program
// must not start with a changed file name, so such input is refused.

import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { type CliIo, UsageError } from "../program/cli.ts";

const REPLACEMENT = "\uFFFD";

/** Throws `UsageError` if Node has changed an argument or a variable. */
export function checkBytes(words: readonly string[], env: CliIo["env"]): void {
  const word = words.find((each) => each.includes(REPLACEMENT));
  if (word !== undefined && !wasUtf8("cmdline")) {
    throw new UsageError(
      `the argument "${word}" is not UTF-8, and Node cannot pass it on unchanged`,
      "Let the program read it from a file or from its input, or let a shell expand it with -c.",
    );
  }
  const variable = Object.entries(env).find((entry) => entry.join().includes(REPLACEMENT));
  if (variable !== undefined && !wasUtf8("environ")) {
    throw new UsageError(
      `the variable ${variable[0]} is not UTF-8, and Node cannot pass it on unchanged`,
      `Remove it with env -u ${variable[0]}, or set it in the command line of -c.`,
    );
  }
}

/** The caller may have written U+FFFD itself. Only Linux shows the original bytes. */
function wasUtf8(file: "cmdline" | "environ"): boolean {
  try {
    return isUtf8(readFileSync(`/proc/self/${file}`));
  } catch {
    return false;
  }
}
