// Finds the heading of a translation that corresponds to a heading of the original.
import Slugger from "github-slugger";
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString } from "mdast-util-to-string";
import { readText } from "../site/repository.ts";

/**
 * Converts an anchor in the file `from` to the matching one in `to`. A translation has the same
 * headings as its original, so they're matched by position.
 */
export function translatedAnchor(anchor: string, from: string, to: string): string {
  if (anchor === "" || from === to) return anchor;
  const translated = anchorsIn(to)[anchorsIn(from).indexOf(anchor)];
  if (translated === undefined) {
    throw new Error(`"${to}" doesn't have a heading that matches "${from}${anchor}"`);
  }
  return translated;
}

function anchorsIn(file: string): string[] {
  const slugger = new Slugger();
  const headings = fromMarkdown(readText(file)).children.filter(({ type }) => type === "heading");
  return headings.map((heading) => `#${slugger.slug(toString(heading))}`);
}
