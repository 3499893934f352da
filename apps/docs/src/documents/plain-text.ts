// Publishes the documents as plain Markdown for LLMs and other tools. There's an index in the
// llmstxt.org format, a file for each document, and a single file that contains all of them.
import { fileAddress, pageAddress } from "../site/addresses.ts";
import { readDocument } from "./document.ts";
import { guideIndex, sectionsOf } from "./guide-index.ts";
import { addressOf, replaceLinks, type Target } from "./links.ts";
import { allDocuments, chaptersDocument, originalOf, pageOf } from "./pages.ts";

/** The site's public URL. If it's undefined, links are root-relative. */
type Site = URL | undefined;

/** Groups the English documents by topic, listing each document only once. */
export function documentsByTopic(): Map<string, string[]> {
  const topics = new Map([["Introduction", ["README.md", chaptersDocument, guideIndex]]]);
  const add = (heading: string, paths: readonly string[]) => {
    const listed = new Set([...topics.values()].flat());
    const unlisted = paths.filter((path) => !listed.has(path));
    if (unlisted.length > 0) topics.set(heading, unlisted);
  };
  for (const { heading, documents } of sectionsOf("en")) add(heading, [...documents.keys()]);
  const all = allDocuments();
  const ofPackages = all.filter((path) => path.startsWith("packages/"));
  add("Packages", ofPackages);
  // In llms.txt, the "Optional" heading marks content that's safe to skip.
  add("Optional", all);
  return topics;
}

export function indexText(site: Site): string {
  const { title, description } = readDocument("README.md");
  const everything = absolute(fileAddress("llms-full.txt"), site);
  const reference = absolute(pageAddress("reference"), site);
  const lines = [`# ${title}`, "", `> ${description}`, ""];
  lines.push(`All of the documents below are also available as [a single file](${everything}).`);
  lines.push(`For options, errors, commands and the API, see the [reference](${reference}).`);
  for (const [heading, paths] of documentsByTopic()) {
    lines.push("", `## ${heading}`, "", ...paths.map((path) => indexLine(path, site)));
  }
  return `${lines.join("\n")}\n`;
}

export function documentText(path: string, site: Site): string {
  const { title, body, links } = readDocument(path);
  const text = replaceLinks(body, links, (target) => absolute(textAddress(target), site));
  return `# ${title}\n\n${text}`;
}

export function fullText(site: Site): string {
  const paths = [...documentsByTopic().values()].flat();
  return paths.map((path) => documentText(path, site)).join("\n");
}

function indexLine(path: string, site: Site): string {
  const { title, description } = readDocument(path);
  const address = absolute(textAddress({ kind: "document", path, anchor: "" }), site);
  const note = description.endsWith(".") ? `: ${description}` : "";
  return `- [${title}](${address})${note}`;
}

function textAddress(target: Target): string {
  const isEnglishDocument = target.kind === "document" && target.path === originalOf(target.path);
  if (!isEnglishDocument) return addressOf(target, "en");
  return fileAddress(`${pageOf(target.path)}.md${target.anchor}`);
}

function absolute(address: string, site: Site): string {
  return site === undefined ? address : new URL(address, site).href;
}
