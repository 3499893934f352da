// Finds the links in Markdown.

/**
 * Matches the target of a link or picture. Also matches code, so that text in code is never taken
 * for a link.
 */
export const codeOrTarget =
  /^```[^]*?^```|`[^`\n]*`|(?<=\]\(|^\[[^\]\n]+\]: |\b(?:src|srcset|href)=")[^\s)"]+/gm;

export function linkTargets(markdown: string): readonly string[] {
  return (markdown.match(codeOrTarget) ?? []).filter((found) => !found.startsWith("`"));
}
