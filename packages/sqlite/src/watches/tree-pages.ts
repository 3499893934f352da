// The pages of one b-tree, which is a table or an index. The content of a b-tree cannot change
// unless one of its pages changes. So this list shows whether a commit concerns the b-tree,
// whichever statement, trigger or extension has written the pages.
//
// The list grows in portions, so that a large table does not block the thread. While the list is
// incomplete, every commit counts as a change.

import type { Link } from "./page-links.ts";

/** Returns the links of a committed page, or undefined if the page is corrupted. */
export type ReadLinks = (page: Link) => readonly Link[] | undefined;

type Page = Link & {
  readonly parent: Page | undefined;
  readonly depth: number;
  children: readonly Page[];
};

/** The pages that one call of `update` reads: 1 MiB. */
export const pagesPerUpdate = 256;
/** Limits the memory of a list to about 30 MB. That is enough for a b-tree of 1 GiB. */
const MAX_PAGES = 262_144;

const noChildren: readonly Page[] = [];

export class TreePages {
  readonly #readLinks: ReadLinks;
  readonly #maxPages: number;
  readonly #pages = new Map<number, Page>();
  /** The pages that are new or have changed, so that their children are unknown. */
  readonly #unread = new Set<Page>();
  #isTooLarge = false;

  constructor(rootPage: number, readLinks: ReadLinks, maxPages: number = MAX_PAGES) {
    this.#readLinks = readLinks;
    this.#maxPages = maxPages;
    this.#add({ pageNumber: rootPage, isOverflow: false }, undefined);
  }

  /** Call it for every commit. Returns false only if the commit has not changed this b-tree. */
  noteCommit(pageNumbers: Iterable<number>): boolean {
    for (const pageNumber of pageNumbers) {
      const page = this.#pages.get(pageNumber);
      if (page !== undefined) this.#unread.add(page);
    }
    return this.#unread.size > 0 || this.#isTooLarge;
  }

  /** Reads the next portion of the new and changed pages. */
  update(): void {
    // Parents come first, because a changed page may have left this b-tree for another one.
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

  /** Also removes their descendants. Recursion would exhaust the stack on a long overflow chain. */
  #remove(pages: Page[]): void {
    for (let page = pages.pop(); page !== undefined; page = pages.pop()) {
      // The page may have moved to a parent that was read earlier.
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
