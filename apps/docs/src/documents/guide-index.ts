// Reads the index of the guides, `docs/README.md`, or its translation.
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import type { Locale } from "../site/addresses.ts";
import { readText } from "../site/repository.ts";
import { isRelative, targetOf } from "./links.ts";
import { fileFor, isDocument, originalOf } from "./pages.ts";

/** A heading of the index, and the documents below it with the texts of their links. */
export interface Section {
  readonly heading: string;
  readonly documents: Map<string, string>;
}

export const guideIndex = "docs/README.md";

/** Returns the sections of the index that link to at least one document. */
export function sectionsOf(locale: Locale): Section[] {
  const file = fileFor(guideIndex, locale);
  const sections: Section[] = [];
  visit(fromMarkdown(readText(file)), (node) => {
    if (node.type === "heading" && node.depth === 2) {
      sections.push({ heading: toString(node), documents: new Map() });
    }
    if (node.type !== "link" || !isRelative(node.url)) return;
    const path = originalOf(targetOf(node.url, file).path);
    if (isDocument(path)) sections.at(-1)?.documents.set(path, toString(node));
  });
  return sections.filter(({ documents }) => documents.size > 0);
}
