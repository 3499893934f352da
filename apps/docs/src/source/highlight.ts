// Colours a source file. The highlighter of the guides would need a minute for all the sources.
import highlighter from "highlight.js/lib/common";

/** Returns the code as HTML. The extension of `path` names its language. */
export function highlight(path: string, code: string): string {
  const extension = path.split(".").at(-1) ?? "";
  const language = highlighter.getLanguage(extension) === undefined ? "plaintext" : extension;
  return highlighter.highlight(code, { language }).value;
}
