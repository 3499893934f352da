// Rejects arguments and environment variables that aren't valid UTF-8. Node.js replaces invalid
// bytes with U+FFFD, so the program run by `quorate lock` would receive a different value and
// could, for example, operate on the wrong file.

import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { type CliIo, UsageError } from "../program/cli.ts";

const REPLACEMENT = "\uFFFD";

/**
 * Throws `UsageError` if Node.js has replaced invalid bytes in an argument or environment variable.
 */
export function checkBytes(words: readonly string[], env: CliIo["env"]): void {
  const word = words.find((each) => each.includes(REPLACEMENT));
  if (word !== undefined && !wasUtf8("cmdline")) {
    throw new UsageError(
      `argument "${word}" isn't valid UTF-8, so Node.js can't pass it on unchanged`,
      "Have the program read it from a file or stdin, or use `-c` and let the shell expand it.",
    );
  }
  const variable = Object.entries(env).find((entry) => entry.join().includes(REPLACEMENT));
  if (variable !== undefined && !wasUtf8("environ")) {
    throw new UsageError(
      `environment variable "${variable[0]}" isn't valid UTF-8, so Node.js can't pass it on ` +
        "unchanged",
      `Unset it with \`env -u ${variable[0]}\`, or set it inside the command line you pass to ` +
        "`-c`.",
    );
  }
}

/**
 * Returns true if the original bytes were valid UTF-8, meaning that the caller really did pass
 * U+FFFD. Only Linux exposes the original bytes, so this always returns false on other platforms.
 */
function wasUtf8(file: "cmdline" | "environ"): boolean {
  try {
    return isUtf8(readFileSync(`/proc/self/${file}`));
  } catch {
    return false;
  }
}
