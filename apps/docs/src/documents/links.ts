// Rewrites a document's relative links as site URLs, so that a link to a file in the repository
// points to the page that displays that file.
import { basename, dirname, join } from "node:path/posix";
import { fromMarkdown } from "mdast-util-from-markdown";
import { toString } from "mdast-util-to-string";
import { visit } from "unist-util-visit";
import { fileAddress, type Locale, pageAddress, sourceAddress } from "../site/addresses.ts";
import { exists } from "../site/repository.ts";
import { translatedAnchor } from "./anchors.ts";
import { chaptersDocument, fileFor, isDocument, originalOf, pageOf } from "./pages.ts";

/** The target of a relative link. `anchor` is either empty or starts with `#`. */
export interface Target {
  readonly kind: "document" | "api" | "picture" | "source";
  readonly path: string;
  readonly anchor: string;
}

/**
 * A relative link whose URL spans from `start` (inclusive) to `end` (exclusive) in the Markdown.
 */
export interface Link extends Target {
  readonly start: number;
  readonly end: number;
}

/** Returns the relative links and images in a Markdown file, in the order they appear. */
export function linksIn(markdown: string, file: string): Link[] {
  const links: Link[] = [];
  visit(fromMarkdown(markdown), (node) => {
    if (!("url" in node) || !isRelative(node.url)) return;
    const start = markdown.lastIndexOf(
      node.url,
      (node.position?.end.offset ?? 0) - node.url.length,
    );
    const target = targetOf(node.url, file);
    // An API report has no heading for each export, so the link's text names the one to show.
    const isExport = target.kind === "api" && /^\w+$/.test(toString(node));
    const anchor = isExport ? `#${toString(node)}` : target.anchor;
    links.push({ ...target, anchor, start, end: start + node.url.length });
  });
  return links.toSorted((one, other) => one.start - other.start);
}

/** Replaces each link's URL with the result of calling `addressFor`. */
export function replaceLinks(
  markdown: string,
  links: readonly Link[],
  addressFor: (target: Target) => string,
): string {
  let text = markdown;
  // Work backwards so that each replacement doesn't invalidate the offsets of the remaining links.
  for (const link of links.toReversed()) {
    text = text.slice(0, link.start) + addressFor(link) + text.slice(link.end);
  }
  return text;
}

/** Resolves a relative link in `file`. Throws if the target doesn't exist in the repository. */
export function targetOf(url: string, file: string): Target {
  const [, relative = "", anchor = ""] = /^([^#]*)(.*)$/.exec(url) ?? [];
  const path = join(dirname(file), decodeURIComponent(relative)).replace(/\/$/, "");
  if (path.startsWith("..") || !exists(path)) {
    throw new Error(
      `broken link in "${file}": "${url}" resolves to "${path}", which doesn't exist in the ` +
        "repository.",
    );
  }
  if (basename(path) === "api-report.md") return { kind: "api", path, anchor };
  const readme = join(path, "README.md");
  if (isDocument(readme) && exists(readme)) return { kind: "document", path: readme, anchor };
  const original = originalOf(path);
  if (isDocument(original) || original === chaptersDocument) {
    return { kind: "document", path, anchor };
  }
  const isPicture = /\.(svg|png|gif|jpe?g|webp)$/.test(path);
  return { kind: isPicture ? "picture" : "source", path, anchor };
}

/** Returns the site URL for a link target, in the reader's language where possible. */
export function addressOf({ kind, path, anchor }: Target, reader: Locale): string {
  if (kind === "picture") return fileAddress(`pictures/${path}`);
  if (kind === "source") return sourceAddress(path) + anchor;
  if (kind === "api") {
    return pageAddress(`reference/api/${basename(dirname(path))}${anchor}`, reader);
  }

  const original = originalOf(path);
  const locale = path === original ? reader : "zh-cn";
  // Drop the anchor, because the site splits this document into one page per chapter.
  if (original === chaptersDocument) return pageAddress(pageOf(original), locale);
  const shownAnchor = translatedAnchor(anchor, path, fileFor(original, locale));
  return pageAddress(pageOf(original) + shownAnchor, locale);
}

export function isRelative(url: string): boolean {
  return !/^([a-z]+:|#|\/|$)/i.test(url);
}
