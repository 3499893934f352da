// The home page shows snippets of the README of `quorate`, which the release rehearsal runs.
import { fromMarkdown } from "mdast-util-from-markdown";
import { readText } from "../site/repository.ts";

const readme = "packages/quorate/README.md";

/** Returns the first block of code in the README that begins with these characters. */
export function firstCodeBlock(beginning: string): string {
  for (const node of fromMarkdown(readText(readme)).children) {
    if (node.type === "code" && node.value.startsWith(beginning)) return node.value;
  }
  throw new Error(`the home page needs a block of ${readme} that begins with "${beginning}"`);
}
