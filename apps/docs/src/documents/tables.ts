// Prepares a document's tables for narrow screens, where theme.css shows each row as a list of
// labelled values so that readers don't have to scroll sideways.

export function withLabelledCells(html: string): string {
  return html.replaceAll(/<table>(.*?)<\/table>/gs, (_table, content: string) => {
    const labels = Array.from(content.matchAll(/<th(?: [^>]*)?>(.*?)<\/th>/gs), ([, cell = ""]) =>
      cell.replaceAll(/<[^>]+>/g, "").replaceAll('"', "&quot;"),
    );
    let position = 0;
    const labelled = content.replaceAll(
      /<td\b/g,
      () => `<td data-label="${labels[position++ % labels.length]}"`,
    );
    // Make the table focusable, so that keyboard users can scroll it if it still doesn't fit.
    return `<table tabindex="0">${withBreakableCode(labelled)}</table>`;
  });
}

/**
 * Allows long names such as `stateLimits.maxStateBytes` to wrap after punctuation. This also adds
 * break points to Chinese lists, which don't have spaces between their items.
 */
function withBreakableCode(html: string): string {
  const withBreaks = (code: string) => code.replaceAll(/(?<=\w[._/,(])(?=\w)/g, "<wbr>");
  return html
    .replaceAll(/(?<=<code[^>]*>)[^<]{20,}/g, withBreaks)
    .replaceAll("、<code", "、<wbr><code");
}
