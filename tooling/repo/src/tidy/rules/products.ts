// Checks that the pages shared between Quorate's products say which of them they apply to, so that
// readers don't follow another product's instructions.
import type { Findings, Repository } from "../repository.ts";

type Language = {
  readonly label: string;
  readonly products: readonly string[];
  readonly sentenceOf: (products: readonly string[]) => string;
};

const sharedPage = /^docs\/(deploy|operate|reference|explanation)\/.+\.md$/;

const english: Language = {
  label: "**Applies to:** ",
  products: ["the library", "the service", "tables", "locks", "SQLite"],
  sentenceOf: (products) => `${new Intl.ListFormat("en-GB").format(products)}.`,
};

const chinese: Language = {
  label: "**适用于**：",
  products: ["Raft 库", "计数器服务", "表", "锁", "SQLite"],
  sentenceOf: (products) => `${products.join("、")}。`,
};

/**
 * Checks that each shared page has an "Applies to" line right under its title, and that this line
 * and any under its other headings use the standard product names in the standard order.
 */
export function* appliesTo({ files }: Repository): Findings {
  for (const [path, page] of files) {
    if (!sharedPage.test(path)) continue;
    const language = path.endsWith(".zh-CN.md") ? chinese : english;
    const fullLine = language.label + language.sentenceOf(language.products);
    const message = `write "${fullLine}" as a paragraph here, omitting products as needed`;
    const lines = page.split("\n");
    const underTitle = lines.findIndex((text) => text.startsWith("# ")) + 2;
    for (let at = 0; at < Math.max(lines.length, underTitle + 1); at++) {
      const [text = "", next = ""] = lines.slice(at, at + 2);
      if (at !== underTitle && !text.startsWith(language.label)) continue;
      if (!isStandard(text, language) || next !== "") yield { path, line: at + 1, message };
    }
  }
}

function isStandard(text: string, { label, products, sentenceOf }: Language): boolean {
  const named = products.filter((product) => text.includes(product));
  return named.length > 0 && text === label + sentenceOf(named);
}
