// Decides which of the repository's Markdown files are published on the site, and at what URLs.
import type { Locale } from "../site/addresses.ts";
import { exists, filesIn } from "../site/repository.ts";

const guides = /^docs\/.+\.md$/;
const besideManifests =
  /^((apps|packages|tooling)\/[^/]+\/|(deploy|examples|packages)\/)?[A-Z]+\.md$/;

/** The Markdown version of the Raft course. The site has a page per chapter under `/learn/`. */
export const chaptersDocument = "docs/raft.md";

/** Returns true if `path` is an English document that gets its own page on the site. */
export function isDocument(path: string): boolean {
  if (path === chaptersDocument || path.endsWith("CHANGELOG.md")) return false;
  if (path !== originalOf(path)) return false;
  return guides.test(path) || besideManifests.test(path);
}

/** Returns the paths of all English documents. */
export function allDocuments(): string[] {
  return filesIn("").filter(isDocument);
}

/**
 * Maps an English document to its page, such as `docs/tables/state.md` to `guides/tables/state`.
 */
export function pageOf(document: string): string {
  if (document === chaptersDocument) return "learn";
  if (document === "README.md") return "overview";
  const name = document.replace(/(\/README)?\.md$/, "").toLowerCase();
  return isReference(document) ? name.replace("docs/", "") : name.replace(/^docs\b/, "guides");
}

/** Returns the ID of a document's entry in the site's content collection. */
export function entryIdOf(document: string, locale: Locale): string {
  return locale === "en" ? pageOf(document) : `${locale}/${pageOf(document)}`;
}

export function isReference(document: string): boolean {
  return document.startsWith("docs/reference/");
}

/**
 * Returns true if a document's page ends with a generated list. These pages have their own routes
 * in `src/pages`, which render the document first.
 */
export function hasGeneratedList(document: string): boolean {
  return ["docs/reference/cli.md", "docs/reference/metrics.md"].includes(document);
}

/** Maps a translation's path to the English original. English paths are returned unchanged. */
export function originalOf(path: string): string {
  return path.replace(/\.zh-CN\.md$/, ".md");
}

/** Returns the path of a document's translation, falling back to the English original. */
export function fileFor(document: string, locale: Locale): string {
  const translation = document.replace(/\.md$/, ".zh-CN.md");
  return locale === "zh-cn" && exists(translation) ? translation : document;
}
