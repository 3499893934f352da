// Makes text from nodes, clients and files safe to print: it can neither control a terminal nor forge lines.

/** Escapes control characters other than line breaks and tabs. JSON stays valid, with the same value. */
export function escapeControls(text: string): string {
  return text.replaceAll(
    /[^\P{Cc}\n\t]/gu,
    (control) => `\\u${control.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Returns a name that a client has chosen, as a JSON string if it contains control characters or quotes. */
export function nameText(name: string): string {
  return /[\p{Cc}"]/u.test(name) ? JSON.stringify(name) : name;
}
