// Connects queries to commits, through the b-trees that the queries read. An object of this class
// is valid until the schema changes, or until pages change without a commit.

import type { ReadObserver } from "@quorate/state/internal";
import { schemaOf } from "../engine/reader.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Statement } from "../sql/statement.ts";
import { type Link, linksOfOverflowPage, linksOfTreePage, usableBytesOf } from "./page-links.ts";
import { dependsOnTime, QuerySources } from "./query-sources.ts";
import { TreePages } from "./tree-pages.ts";

/** The name that every commit changes. The name of a b-tree is the number of its root page. */
const ANY_TREE = "any";

export class WatchedTrees {
  readonly #engine: SqlEngine;
  readonly #schema: string;
  readonly #sources: QuerySources;
  readonly #trees = new Map<number, TreePages>();
  #usableBytes: number | undefined;

  constructor(engine: SqlEngine) {
    this.#engine = engine;
    this.#schema = schemaOf(engine.pages.versions);
    this.#sources = new QuerySources((statements) => engine.read(statements));
  }

  /** True after a commit that has changed the schema or has moved root pages, as VACUUM does. */
  get isOutdated(): boolean {
    return schemaOf(this.#engine.pages.versions) !== this.#schema;
  }

  /** Reports the reads of a query that has just run. */
  noteRun(statement: Statement, observer: ReadObserver): void {
    const sources = this.#sources.of(statement.sql);
    if (dependsOnTime(statement, sources)) observer.onTime();
    if (sources.rootPages === undefined) observer.onScan(ANY_TREE, "");
    for (const rootPage of sources.rootPages ?? []) {
      const tree = this.#trees.get(rootPage) ?? new TreePages(rootPage, this.#readLinks);
      this.#trees.set(rootPage, tree);
      tree.update();
      observer.onScan(String(rootPage), "");
    }
  }

  /** Call it for every commit. Returns the names of the b-trees that it may have changed. */
  noteCommit(pages: ReadonlyMap<number, unknown>): string[] {
    const names = [ANY_TREE];
    for (const [rootPage, tree] of this.#trees) {
      if (tree.noteCommit(pages.keys())) names.push(String(rootPage));
    }
    return names;
  }

  readonly #readLinks = ({ pageNumber, isOverflow }: Link): Link[] | undefined => {
    this.#usableBytes ??= this.#readUsableBytes();
    const page = this.#readIntact(pageNumber);
    if (page === undefined || this.#usableBytes === undefined) return undefined;
    return isOverflow ? linksOfOverflowPage(page) : linksOfTreePage(page, this.#usableBytes);
  };

  #readUsableBytes(): number | undefined {
    const firstPage = this.#readIntact(1);
    return firstPage && usableBytesOf(firstPage);
  }

  /** A corrupted link would hide a part of the b-tree, and so the changes of that part. */
  #readIntact(pageNumber: number): Buffer | undefined {
    const page = this.#engine.corruption.check(pageNumber)?.page;
    return page && Buffer.from(page.buffer, page.byteOffset, page.length);
  }
}
