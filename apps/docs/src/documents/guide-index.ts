// Parses the guide index (`docs/README.md`) or its translation.
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import type { Locale } from "../site/addresses.ts";
import { readText } from "../site/repository.ts";
import { isRelative, targetOf } from "./links.ts";
import { fileFor, isDocument, originalOf } from "./pages.ts";

/** A section of the index. `documents` maps each document's path to its link text. */
export interface Section {
  readonly heading: string;
  readonly documents: Map<string, string>;
}

export const guideIndex = "docs/README.md";

/** Returns the index's sections, omitting any that don't link to a document. */
export function sectionsOf(locale: Locale): Section[] {
  const file = fileFor(guideIndex, locale);
  const sections: Section[] = [];
  for (const block of fromMarkdown(readText(file)).children) {
    if (block.type === "heading" && block.depth === 2) {
      sections.push({ heading: toString(block), documents: new Map() });
    }
    // Skip links in paragraphs, because text such as "its options" makes a poor sidebar label.
    if (block.type !== "list") continue;
    visit(block, "link", (link) => {
      if (!isRelative(link.url)) return;
      const path = originalOf(targetOf(link.url, file).path);
      if (isDocument(path)) sections.at(-1)?.documents.set(path, toString(link));
    });
  }
  return sections.filter(({ documents }) => documents.size > 0);
}
