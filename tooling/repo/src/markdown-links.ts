// Extracts links from Markdown.

/**
 * Matches link and image targets. It also matches code spans and blocks, so that nothing inside
 * them is mistaken for a link.
 */
export const codeOrTarget =
  /^```[^]*?^```|`[^`\n]*`|(?<=\]\(|^\[[^\]\n]+\]: |\b(?:src|srcset|href)=")[^\s)"]+/gm;

export function linkTargets(markdown: string): readonly string[] {
  return (markdown.match(codeOrTarget) ?? []).filter((found) => !found.startsWith("`"));
}
