// A content loader that gives Starlight an English and a Chinese page for every document.
//
// We don't use Starlight's built-in fallback for missing translations, because links on a fallback
// page point to the English site. Chinese readers would lose their navigation on the first click.
import { join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import type { Loader, LoaderContext } from "astro/loaders";
import type { Locale } from "../site/addresses.ts";
import { repositoryRoot } from "../site/repository.ts";
import { withBenchmarkBars } from "./benchmark-bars.ts";
import { joinChineseLines } from "./chinese-lines.ts";
import { type Document, readDocument } from "./document.ts";
import { type Listing, listingsOf } from "./guide-index.ts";
import { addressOf, replaceLinks } from "./links.ts";
import {
  allDocuments,
  entryIdOf,
  fileFor,
  hasGeneratedList,
  isDocument,
  originalOf,
} from "./pages.ts";
import { withLabelledCells } from "./tables.ts";

/** Maps each guide's path to its link in the Chinese index. */
type Topics = ReadonlyMap<string, Listing>;

interface Page {
  /** The path of the English original. */
  readonly path: string;
  readonly locale: Locale;
  readonly document: Document;
  /** Markdown to insert before the document's body. */
  readonly preface: string;
}

export const documentLoader: Loader = {
  name: "documents",
  async load(context) {
    const documents = allDocuments();
    const topics = listingsOf("zh-cn");
    context.store.clear();
    for (const path of documents) await loadPages(context, path, topics);

    // Reload documents when they change. The watcher only exists on the dev server.
    const files = documents.flatMap((path) => [path, fileFor(path, "zh-cn")]);
    context.watcher?.add(files.map((file) => join(repositoryRoot, file)));
    context.watcher?.on("change", (changed) => {
      const path = originalOf(relative(repositoryRoot, changed));
      if (!isDocument(path)) return;
      loadPages(context, path, topics).catch((error: unknown) =>
        context.logger.error(String(error)),
      );
    });
  },
};

async function loadPages(context: LoaderContext, path: string, topics: Topics): Promise<void> {
  const original = readDocument(path);
  await loadPage(context, { path, locale: "en", document: original, preface: "" });

  const translation = fileFor(path, "zh-cn");
  const preface = searchTermsOf(topics.get(path), translation !== path);
  await loadPage(context, { path, locale: "zh-cn", document: readDocument(translation), preface });
}

/**
 * Returns a guide's Chinese keywords as hidden text for the search index. Untranslated guides also
 * get a Chinese title, so that they show up when someone searches in Chinese.
 */
function searchTermsOf(topic: Listing | undefined, isTranslated: boolean): string {
  if (topic === undefined) return "";
  const attributes = 'lang="zh-CN" data-pagefind-weight="10"';
  const title = `<p ${attributes} data-pagefind-meta="title"><strong>${topic.title}</strong></p>`;
  return `${isTranslated ? "" : title}<p ${attributes} hidden>${topic.keywords}</p>\n\n`;
}

async function loadPage(context: LoaderContext, page: Page): Promise<void> {
  const { path, locale, document, preface } = page;
  const id = entryIdOf(path, locale);
  const { title, description, links } = document;
  const isUntranslated = locale !== "en" && fileFor(path, locale) === path;
  const linked = links.map((link) => ({ kind: link.kind, path: link.path }));
  // Marking an entry as a draft stops Starlight from creating a route for it.
  const draft = hasGeneratedList(path);
  const data = await context.parseData({
    id,
    data: { title, description, isUntranslated, linked, draft },
  });

  const body = replaceLinks(document.body, links, (target) => addressOf(target, locale));
  // Starlight only adds heading anchors to files under src/content/docs, and infers their language
  // from the path, so we pretend that the file lives there. It doesn't have to exist.
  const filePath = `src/content/docs/${id}.md`;
  const fileURL = pathToFileURL(join(repositoryRoot, "apps/docs", filePath));
  const rendered = await context.renderMarkdown(preface + body, { fileURL });
  const html = joinChineseLines(withLabelledCells(withBenchmarkBars(rendered.html)));
  context.store.set({ id, data, body, filePath, rendered: { ...rendered, html } });
}
