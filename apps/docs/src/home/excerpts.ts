// Extracts sections of documents for reuse on the home page, so that the two stay in sync.
import { micromark } from "micromark";
import { addressOf, linksIn, replaceLinks } from "../documents/links.ts";
import { fileFor } from "../documents/pages.ts";
import type { Locale } from "../site/addresses.ts";
import { readText } from "../site/repository.ts";

/** Paragraphs and table cells are rendered as HTML. The first row is the table header. */
interface Section {
  readonly title: string;
  readonly paragraphs: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The lines of the section's first code block, with comments stripped. */
  readonly commands: readonly string[];
}

/** Looks up a section by its English heading. Translations are matched by position. */
export function excerptOf(document: string, heading: string, locale: Locale): Section {
  const position = sectionsOf(document).findIndex((text) => text.startsWith(`${heading}\n`));
  const file = fileFor(document, locale);
  const text = sectionsOf(file)[position];
  if (text === undefined) {
    throw new Error(`the home page uses the "${heading}" section, but it's missing from "${file}"`);
  }

  const linked = replaceLinks(text, linksIn(text, file), (target) => addressOf(target, locale));
  const [title = "", ...blocks] = linked.trim().split("\n\n");
  const linesOf = (start: string) => blocks.find((each) => each.startsWith(start))?.split("\n");
  const table = linesOf("|")?.toSpliced(1, 1) ?? [];
  const code = linesOf("```")?.slice(1, -1) ?? [];
  return {
    title,
    paragraphs: blocks.filter((block) => !/^(\||```)/.test(block)).map(inlineHtml),
    rows: table.map((line) => line.split("|").slice(1, -1).map(inlineHtml)),
    commands: code.map((line) => line.replace(/ +#.*/, "")),
  };
}

function sectionsOf(file: string): string[] {
  return readText(file).split(/^###? /m);
}

function inlineHtml(markdown: string): string {
  return micromark(markdown.trim()).replaceAll(/<\/?p>/g, "");
}
