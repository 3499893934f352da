// The home page shows the README's own snippets, which the release rehearsal runs.
import { fromMarkdown } from "mdast-util-from-markdown";
import { readText } from "../site/repository.ts";

/** Returns the first block of code in the README that begins with these characters. */
export function firstCodeBlock(beginning: string): string {
  for (const node of fromMarkdown(readText("README.md")).children) {
    if (node.type === "code" && node.value.startsWith(beginning)) return node.value;
  }
  throw new Error(`the home page needs a block of README.md that begins with "${beginning}"`);
}
