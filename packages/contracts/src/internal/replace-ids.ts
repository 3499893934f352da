// Messages refer to nodes by ID, but logs and CLI output should show display names instead.

/**
 * Replaces each generated node ID in `text` with its display name, except where the ID is part of a
 * path or a longer name.
 */
export function replaceIds(text: string, nameOf: (id: string) => string): string {
  return text.replaceAll(/(?<![\w/-])[\da-f]{16}(?![\w/-])/g, (id) => nameOf(id));
}
