// Makes text from nodes, clients and files safe to print, so that the text can neither control a
// terminal nor forge lines of output.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** Escapes control characters other than line breaks and tabs. A JSON text keeps its value. */
export function escapeControls(text: string): string {
  return text.replaceAll(
    /[^\P{Cc}\n\t]/gu,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Returns a name for one line of output: as a JSON string if it has control characters or quotes.
 */
export function quoteName(name: string): string {
  checkArgument(schema.string, "name", name);
  return /[\p{Cc}"]/u.test(name) ? JSON.stringify(name) : name;
}
