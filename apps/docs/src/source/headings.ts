// Finds the headings of a Markdown file that the site shows as a listing, such as the README of a
// template. A link to one of its sections must work on the site as it does in the repository.
import Slugger from "github-slugger";
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString as textOf } from "mdast-util-to-string";
import { visit } from "unist-util-visit";

/** Returns the anchor of each line that has a heading. The first line is 1. */
export function headingsIn(markdown: string): Map<number, string> {
  const anchors = new Map<number, string>();
  const slugger = new Slugger();
  visit(fromMarkdown(markdown), "heading", (heading) => {
    anchors.set(heading.position?.start.line ?? 1, slugger.slug(textOf(heading)));
  });
  return anchors;
}
