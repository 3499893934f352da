// Sanitizes text from nodes, clients and files before it's printed, so that it can't inject
// terminal escape sequences or forge lines of output.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { escapeLine, oneLine } from "@quorate/contracts/internal";

/**
 * Escapes all control characters except newlines and tabs. The escapes are valid JSON, so JSON
 * output still parses to the same value.
 */
export function escapeControls(text: string): string {
  return text.replaceAll(/[^\n\t]+/g, escapeLine);
}

/** Ends each line with a newline, and makes sure that the text inside it can't start another. */
export function linesText(lines: readonly string[]): string {
  return lines.map((line) => `${oneLine(line)}\n`).join("");
}

/**
 * Makes a name safe to print on one line, by formatting it as a JSON string if it contains control
 * characters or quotes.
 */
export function quoteName(name: string): string {
  checkArgument(schema.string, "name", name);
  const isPlain = escapeLine(name) === name && !name.includes('"');
  return isPlain ? name : escapeLine(JSON.stringify(name));
}
