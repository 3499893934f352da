// Rejects arguments and environment variables that aren't valid UTF-8. Node.js replaces invalid
// bytes with U+FFFD, so two different keys could become the same one, and the program run by
// `quorate lock` could operate on the wrong file.

import { isUtf8 } from "node:buffer";
import { readFileSync } from "node:fs";
import { shellWord } from "@quorate/contracts/internal";
import { type CliIo, UsageError } from "./cli.ts";

const REPLACEMENT = "\uFFFD";

/** Throws `UsageError` if Node.js may have replaced invalid bytes in an argument. */
export function checkArgumentBytes(words: readonly string[], env: CliIo["env"]): void {
  const position = words.findIndex((each) => each.includes(REPLACEMENT));
  if (position === -1) return;
  // npx and other package managers run on Node.js too, so they've already replaced the bytes.
  const isRelayed = env["npm_config_user_agent"] !== undefined;
  if (!isRelayed && wasUtf8("cmdline")) return;
  throw new UsageError(
    `argument "${words[position]}" isn't valid UTF-8`,
    "Convert it to UTF-8, for example with `iconv`. If you really mean the character U+FFFD, " +
      "run this program directly on Linux, not through a package manager.",
  );
}

/** Throws `UsageError` if Node.js has replaced invalid bytes in an environment variable. */
export function checkVariableBytes(env: CliIo["env"]): void {
  const variable = Object.entries(env).find((entry) => entry.join().includes(REPLACEMENT));
  if (variable !== undefined && !wasUtf8("environ")) {
    throw new UsageError(
      `environment variable "${variable[0]}" isn't valid UTF-8, so Node.js can't pass it on ` +
        "unchanged",
      `Unset it with \`env -u ${shellWord(variable[0], "value")}\`, or set it inside the ` +
        "command line you pass to `-c`.",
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
