// Syntax highlighting for source listings. We don't reuse the guides' highlighter, because it would
// take about a minute to process all the source files.
import highlighter from "highlight.js/lib/common";

/** Returns the highlighted code as HTML. The language is inferred from the file extension. */
export function highlight(path: string, code: string): string {
  const extension = path.split(".").at(-1) ?? "";
  const language = highlighter.getLanguage(extension) === undefined ? "plaintext" : extension;
  return highlighter.highlight(code, { language }).value;
}
