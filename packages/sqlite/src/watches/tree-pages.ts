// Tracks the set of pages that make up one b-tree (a table or an index). A b-tree can't change
// unless one of its pages does, so the set tells us whether a commit affects it, no matter which
// statement, trigger or extension did the writing.
//
// The set is built incrementally so that a large table doesn't block the thread. Until it's
// complete, every commit is treated as a change.

import type { Link } from "./page-links.ts";

/** Returns the links in the committed version of a page, or undefined if the page is corrupted. */
export type ReadLinks = (page: Link) => readonly Link[] | undefined;

type Page = Link & {
  readonly parent: Page | undefined;
  readonly depth: number;
  children: readonly Page[];
};

/** The maximum number of pages to read in one call to `update` (1 MiB). */
export const pagesPerUpdate = 256;
/**
 * Caps the memory used to track one b-tree at about 30 MB, which is enough for a 1 GiB table or
 * index.
 */
const MAX_PAGES = 262_144;

const noChildren: readonly Page[] = [];

export class TreePages {
  readonly #readLinks: ReadLinks;
  readonly #maxPages: number;
  readonly #pages = new Map<number, Page>();
  /** New or modified pages that have to be read before we know their children. */
  readonly #unread = new Set<Page>();
  #isTooLarge = false;

  constructor(rootPage: number, readLinks: ReadLinks, maxPages: number = MAX_PAGES) {
    this.#readLinks = readLinks;
    this.#maxPages = maxPages;
    this.#add({ pageNumber: rootPage, isOverflow: false }, undefined);
  }

  /**
   * Must be called for every commit. Returns false only if the commit definitely didn't change this
   * b-tree.
   */
  noteCommit(pageNumbers: Iterable<number>): boolean {
    for (const pageNumber of pageNumbers) {
      const page = this.#pages.get(pageNumber);
      if (page !== undefined) this.#unread.add(page);
    }
    return this.#unread.size > 0 || this.#isTooLarge;
  }

  /** Reads the next batch of new and modified pages. */
  update(): void {
    // Read parents before their children, because a modified page may have moved to a different
    // b-tree.
    const stack = [...this.#unread].toSorted((one, other) => other.depth - one.depth);
    let readCount = 0;
    for (let page = stack.pop(); page !== undefined; page = stack.pop()) {
      if (!this.#unread.has(page)) continue;
      const links = this.#readLinks(page);
      if (links === undefined) break;
      this.#setChildren(page, links);
      stack.push(...page.children.filter((child) => this.#unread.has(child)));
      readCount += 1;
      if (readCount === pagesPerUpdate) break;
    }
    if (this.#pages.size > this.#maxPages) this.#giveUp();
  }

  #setChildren(parent: Page, links: readonly Link[]): void {
    const children = links.map((link) => this.#findChild(link, parent) ?? this.#add(link, parent));
    const kept = new Set(children);
    this.#remove(parent.children.filter((child) => !kept.has(child)));
    parent.children = children.length === 0 ? noChildren : children;
    this.#unread.delete(parent);
  }

  #findChild({ pageNumber, isOverflow }: Link, parent: Page): Page | undefined {
    const page = this.#pages.get(pageNumber);
    return page?.parent === parent && page.isOverflow === isOverflow ? page : undefined;
  }

  #add({ pageNumber, isOverflow }: Link, parent: Page | undefined): Page {
    const depth = parent === undefined ? 0 : parent.depth + 1;
    const page = { pageNumber, isOverflow, parent, depth, children: noChildren };
    this.#pages.set(pageNumber, page);
    this.#unread.add(page);
    return page;
  }

  /**
   * Removes the pages and all their descendants. This is iterative because recursion would overflow
   * the stack on a long chain of overflow pages.
   */
  #remove(pages: Page[]): void {
    for (let page = pages.pop(); page !== undefined; page = pages.pop()) {
      // Keep the entry if the page has since moved to another parent that we've already read.
      if (this.#pages.get(page.pageNumber) === page) this.#pages.delete(page.pageNumber);
      this.#unread.delete(page);
      pages.push(...page.children);
    }
  }

  #giveUp(): void {
    this.#isTooLarge = true;
    this.#pages.clear();
    this.#unread.clear();
  }
}
