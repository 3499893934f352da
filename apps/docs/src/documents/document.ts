// Parses the repository's Markdown files. They don't have front matter, so the title comes from the
// first heading and the description from the first paragraph.
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString } from "mdast-util-to-string";
import { readText } from "../site/repository.ts";
import { type Link, linksIn } from "./links.ts";

export interface Document {
  readonly title: string;
  readonly description: string;
  /**
   * Everything after the title. We drop the language links above the title, because the site has
   * its own language picker.
   */
  readonly body: string;
  readonly links: readonly Link[];
}

export function readDocument(file: string): Document {
  return parseDocument(readText(file), file);
}

export function parseDocument(markdown: string, file: string): Document {
  const heading = /^# .+$/m.exec(markdown);
  if (heading === null) {
    throw new Error(`"${file}" doesn't have a title. Add a heading such as "# Title" at the top.`);
  }
  const body = markdown.slice(heading.index + heading[0].length).trimStart();
  const paragraph = body.split("\n\n").find(isDescriptive) ?? "";
  const [sentence = ""] = plainText(paragraph).split(/(?<=\.) |(?<=。)/);
  return { title: plainText(heading[0]), description: sentence, body, links: linksIn(body, file) };
}

/** Whether a block is a paragraph, other than the line that names the products a page covers. */
function isDescriptive(block: string): boolean {
  const isParagraph = !/^(#|```|<|\||!\[|- )/.test(block);
  const namesProducts = /^\*\*(Applies to|适用于)/.test(block);
  return isParagraph && !namesProducts;
}

function plainText(markdown: string): string {
  return toString(fromMarkdown(markdown)).replaceAll(/\s+/g, " ");
}
