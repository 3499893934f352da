// The formatting that all responses share. This file doesn't import anything, because the
// listener's thread needs it and has to start quickly.

export const problemHeaders = {
  "content-type": "application/problem+json",
  "cache-control": "no-store",
} as const;

/**
 * Adds a trailing newline so that the shell prompt doesn't end up on the same line as `curl`
 * output.
 */
export function jsonLine(body: unknown): string {
  return `${JSON.stringify(body)}\n`;
}
