// Gives Starlight a page in each language for each document of the repository.
//
// Starlight could show the English page in place of a missing translation. But its links would
// lead to English pages, and a Chinese reader would lose the Chinese menus at the first click.
import { join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import type { Loader, LoaderContext } from "astro/loaders";
import type { Locale } from "../site/addresses.ts";
import { repositoryRoot } from "../site/repository.ts";
import { type Document, readDocument } from "./document.ts";
import { addressOf, replaceLinks } from "./links.ts";
import { allDocuments, fileFor, isDocument, originalOf, pageOf } from "./pages.ts";

export const documentLoader: Loader = {
  name: "documents",
  async load(context) {
    const documents = allDocuments();
    context.store.clear();
    for (const path of documents) await loadPages(context, path);

    // Only the development server has a watcher.
    const files = documents.flatMap((path) => [path, fileFor(path, "zh-cn")]);
    context.watcher?.add(files.map((file) => join(repositoryRoot, file)));
    context.watcher?.on("change", (changed) => {
      const path = originalOf(relative(repositoryRoot, changed));
      if (!isDocument(path)) return;
      loadPages(context, path).catch((error: unknown) => context.logger.error(String(error)));
    });
  },
};

async function loadPages(context: LoaderContext, path: string): Promise<void> {
  const original = readDocument(path);
  const chineseFile = fileFor(path, "zh-cn");
  const chinese = chineseFile === path ? original : readDocument(chineseFile);
  await loadPage(context, { path, locale: "en", document: original });
  await loadPage(context, { path, locale: "zh-cn", document: chinese });
}

async function loadPage(
  context: LoaderContext,
  { path, locale, document }: { path: string; locale: Locale; document: Document },
): Promise<void> {
  const id = locale === "en" ? pageOf(path) : `${locale}/${pageOf(path)}`;
  const { title, description, links } = document;
  const isUntranslated = locale !== "en" && fileFor(path, locale) === path;
  const linked = links.map((link) => ({ kind: link.kind, path: link.path }));
  const data = await context.parseData({
    id,
    data: { title, description, isUntranslated, linked },
  });

  const body = replaceLinks(document.body, links, (target) => addressOf(target, locale));
  // Starlight adds the links beside headings only to files of this folder, and takes their
  // language from the path. The file need not exist.
  const filePath = `src/content/docs/${id}.md`;
  const fileURL = pathToFileURL(join(repositoryRoot, "apps/docs", filePath));
  const rendered = await context.renderMarkdown(body, { fileURL });
  context.store.set({ id, data, body, filePath, rendered });
}
