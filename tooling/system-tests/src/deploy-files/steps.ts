// Extracts commands from a guide, so that the tests run exactly what a reader would copy.
import { readSnippets } from "../guides/snippets.ts";

/**
 * Returns the code block in `document` that contains `text`, and throws unless there's exactly one.
 * `replacements` supplies the values that a reader would fill in.
 */
export function step(
  document: string,
  text: string,
  replacements: Readonly<Record<string, string>> = {},
): string {
  const blocks = readSnippets(document).filter(({ kind }) => kind !== "inline");
  const [block, ...others] = blocks.filter(({ code }) => code.includes(text));
  if (block === undefined || others.length > 0) {
    throw new Error(`"${document}" must have exactly one code block containing "${text}"`);
  }
  let script = block.code;
  for (const [before, after] of Object.entries(replacements)) {
    if (!script.includes(before)) {
      throw new Error(`the code block at ${document}:${block.line} doesn't contain "${before}"`);
    }
    script = script.replaceAll(before, () => after);
  }
  return script;
}
