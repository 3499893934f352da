// Turns the relative links of a document into addresses of the site. In the repository they lead to
// files; on the site they lead to the pages that show those files.
import { dirname, join } from "node:path/posix";
import { fromMarkdown } from "mdast-util-from-markdown";
import { visit } from "unist-util-visit";
import { fileAddress, type Locale, pageAddress, sourceAddress } from "../site/addresses.ts";
import { exists } from "../site/repository.ts";
import { chaptersDocument, fileFor, isDocument, originalOf, pageOf } from "./pages.ts";

/** What a relative link leads to. `anchor` is empty, or begins with `#`. */
export interface Target {
  readonly kind: "document" | "picture" | "source";
  readonly path: string;
  readonly anchor: string;
}

/** A relative link. Its address fills the text from `start` to just before `end`. */
export interface Link extends Target {
  readonly start: number;
  readonly end: number;
}

/** Returns the relative links and pictures in the text of `file`, in the order of the text. */
export function linksIn(markdown: string, file: string): Link[] {
  const links: Link[] = [];
  visit(fromMarkdown(markdown), (node) => {
    if (!("url" in node) || !isRelative(node.url)) return;
    const start = markdown.lastIndexOf(
      node.url,
      (node.position?.end.offset ?? 0) - node.url.length,
    );
    links.push({ ...targetOf(node.url, file), start, end: start + node.url.length });
  });
  return links.toSorted((one, other) => one.start - other.start);
}

/** Returns the text with the address that `addressFor` gives for each of its links. */
export function replaceLinks(
  markdown: string,
  links: readonly Link[],
  addressFor: (target: Target) => string,
): string {
  let text = markdown;
  // From the end, so that a replacement does not move the links that are still to come.
  for (const link of links.toReversed()) {
    text = text.slice(0, link.start) + addressFor(link) + text.slice(link.end);
  }
  return text;
}

/** Returns what a relative link in `file` leads to. Throws if the repository has no such file. */
export function targetOf(url: string, file: string): Target {
  const [, relative = "", anchor = ""] = /^([^#]*)(.*)$/.exec(url) ?? [];
  const path = join(dirname(file), decodeURIComponent(relative)).replace(/\/$/, "");
  if (path.startsWith("..") || !exists(path)) {
    throw new Error(`${file} links to ${url}, but the repository has no ${path}. Mend the link.`);
  }
  const readme = join(path, "README.md");
  if (isDocument(readme) && exists(readme)) return { kind: "document", path: readme, anchor };
  const original = originalOf(path);
  if (isDocument(original) || original === chaptersDocument) {
    return { kind: "document", path, anchor };
  }
  const isPicture = /\.(svg|png|gif|jpe?g|webp)$/.test(path);
  return { kind: isPicture ? "picture" : "source", path, anchor };
}

/** Returns the address of a target for the readers of a language. */
export function addressOf({ kind, path, anchor }: Target, reader: Locale): string {
  if (kind === "picture") return fileAddress(`pictures/${path}`);
  if (kind === "source") return sourceAddress(path) + anchor;

  const original = originalOf(path);
  const locale = path === original ? reader : "zh-cn";
  // The headings of that document are pages of their own.
  if (original === chaptersDocument) return pageAddress(pageOf(original), locale);
  // A translation has other headings, so an anchor of the original would lead nowhere in it.
  const needsOriginal = anchor !== "" && fileFor(original, locale) !== path;
  return pageAddress(pageOf(original) + anchor, needsOriginal ? "en" : locale);
}

export function isRelative(url: string): boolean {
  return !/^([a-z]+:|#|\/|$)/i.test(url);
}
