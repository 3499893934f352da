// Finds the headings in a Markdown file that's shown as a source listing, such as a template's
// README, so that links to its sections work on the site as well as in the repository.
import Slugger from "github-slugger";
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString as textOf } from "mdast-util-to-string";
import { visit } from "unist-util-visit";

/** Maps each heading's 1-based line number to its anchor. */
export function headingsIn(markdown: string): Map<number, string> {
  const anchors = new Map<number, string>();
  const slugger = new Slugger();
  visit(fromMarkdown(markdown), "heading", (heading) => {
    anchors.set(heading.position?.start.line ?? 1, slugger.slug(textOf(heading)));
  });
  return anchors;
}
