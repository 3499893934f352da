// Quotes the paths and names in the shell commands that hints suggest.

import { escapeLine } from "./user-text.ts";

/**
 * Quotes a text so that a POSIX shell passes it to a command unchanged, as a single argument.
 *
 * @param kind Decides how a leading dash is kept from looking like an option. A `path` gets `./` in
 *   front. An `operand` gets `--`, so it must come last. An option's `value` needs neither.
 */
export function shellWord(text: string, kind: "path" | "operand" | "value"): string {
  if (!text.startsWith("-") || kind === "value") return quoted(text);
  return kind === "path" ? quoted(`./${text}`) : `-- ${quoted(text)}`;
}

function quoted(text: string): string {
  if (/^[\p{L}\p{N}_@+:,./-]+$/u.test(text)) return text;
  if (escapeLine(text) === text) return `'${text.replaceAll("'", "'\\''")}'`;
  // Control characters are never printed as they are, so use quotes that understand escapes.
  return `$'${escapeLine(text.replaceAll(/['\\]/g, "\\$&"))}'`;
}
