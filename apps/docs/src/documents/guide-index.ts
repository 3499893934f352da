// Parses the guide index (`docs/README.md`) or its translation.
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import type { Locale } from "../site/addresses.ts";
import { readText } from "../site/repository.ts";
import { isRelative, targetOf } from "./links.ts";
import { fileFor, isDocument, originalOf } from "./pages.ts";

/** A document's link in the index. */
export interface Listing {
  readonly title: string;
  /** Extra search terms, taken from the link's title attribute so that readers don't see them. */
  readonly keywords: string;
}

/** A section of the index. `documents` is keyed by each document's path. */
export interface Section {
  readonly heading: string;
  readonly documents: Map<string, Listing>;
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
      const listing = { title: toString(link), keywords: link.title ?? "" };
      if (isDocument(path)) sections.at(-1)?.documents.set(path, listing);
    });
  }
  return sections.filter(({ documents }) => documents.size > 0);
}

export function listingsOf(locale: Locale): Map<string, Listing> {
  return new Map(sectionsOf(locale).flatMap(({ documents }) => [...documents]));
}
