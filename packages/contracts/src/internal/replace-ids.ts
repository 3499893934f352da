// Messages name nodes by their ids. The logs and the commands print display names instead.

/** Replaces each random id in a text, unless the id is a part of a path or of a longer name. */
export function replaceIds(text: string, nameOf: (id: string) => string): string {
  return text.replaceAll(/(?<![\w/-])[\da-f]{16}(?![\w/-])/g, (id) => nameOf(id));
}
