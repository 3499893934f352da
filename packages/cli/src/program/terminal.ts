// Sanitizes text from nodes, clients and files before it's printed, so that it can't inject
// terminal escape sequences or forge lines of output.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/**
 * Escapes all control characters except newlines and tabs. The escapes are valid JSON, so JSON
 * output still parses to the same value.
 */
export function escapeControls(text: string): string {
  return text.replaceAll(
    /[^\P{Cc}\n\t]/gu,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Makes a name safe to print on one line, by formatting it as a JSON string if it contains control
 * characters or quotes.
 */
export function quoteName(name: string): string {
  checkArgument(schema.string, "name", name);
  return /[\p{Cc}"]/u.test(name) ? JSON.stringify(name) : name;
}
