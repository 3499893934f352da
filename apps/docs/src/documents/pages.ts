// Decides which Markdown files of the repository are pages of the site, and at which addresses.
import type { Locale } from "../site/addresses.ts";
import { exists, filesIn } from "../site/repository.ts";

const guides = /^docs\/.+\.md$/;
const besideManifests =
  /^((apps|packages|tooling)\/[^/]+\/|(deploy|examples|packages)\/)?[A-Z]+\.md$/;

/** This document is the text of the chapters, which have their own pages under `/learn/`. */
export const chaptersDocument = "docs/raft.md";

/** Returns true for an English document that the site shows as a page. */
export function isDocument(path: string): boolean {
  if (path === chaptersDocument || path.endsWith("CHANGELOG.md")) return false;
  if (path !== originalOf(path)) return false;
  return guides.test(path) || besideManifests.test(path);
}

/** Returns the paths of all English documents. */
export function allDocuments(): string[] {
  return filesIn("").filter(isDocument);
}

/** Returns the page of an English document, such as `guides/tables/state` for `docs/tables/state.md`. */
export function pageOf(document: string): string {
  if (document === chaptersDocument) return "learn";
  if (document === "README.md") return "overview";
  const name = document.replace(/(\/README)?\.md$/, "").toLowerCase();
  return name.replace(/^docs\b/, "guides");
}

/** Returns the path of the English document, given its own path or that of its translation. */
export function originalOf(path: string): string {
  return path.replace(/\.zh-CN\.md$/, ".md");
}

/** Returns the file that readers of a language get: the translation, or else the original. */
export function fileFor(document: string, locale: Locale): string {
  const translation = document.replace(/\.md$/, ".zh-CN.md");
  return locale === "zh-cn" && exists(translation) ? translation : document;
}
