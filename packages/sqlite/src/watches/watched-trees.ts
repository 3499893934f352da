// Works out which queries a commit affects, based on the b-trees that each query reads. An instance
// is only valid until the schema changes or pages are replaced outside a commit.

import type { ReadObserver } from "@quorate/state/internal";
import { schemaOf } from "../engine/reader.ts";
import type { SqlEngine } from "../engine/sql-engine.ts";
import type { Statement } from "../sql/statement.ts";
import { type Link, linksOfOverflowPage, linksOfTreePage, usableBytesOf } from "./page-links.ts";
import { dependsOnTime, QuerySources } from "./query-sources.ts";
import { TreePages } from "./tree-pages.ts";

/**
 * A pseudo-tree that every commit is considered to change. Real b-trees are named after their root
 * page numbers.
 */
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

  /** True once a commit has changed the schema or moved root pages, as VACUUM does. */
  get isOutdated(): boolean {
    return schemaOf(this.#engine.pages.versions) !== this.#schema;
  }

  /** Tells `observer` what a query depends on. Call this right after running the query. */
  noteRun(statement: Statement, observer: ReadObserver): void {
    const sources = this.#sources.of(statement.sql);
    if (dependsOnTime(statement, sources)) observer.onTime();
    if (sources.rootPages === undefined) observer.onScan(ANY_TREE, "");
    for (const rootPage of sources.rootPages ?? []) {
      const tree = this.#trees.getOrInsertComputed(
        rootPage,
        () => new TreePages(rootPage, this.#readLinks),
      );
      tree.update();
      observer.onScan(String(rootPage), "");
    }
  }

  /**
   * Returns the names of the b-trees that a commit may have changed. Must be called for every
   * commit.
   */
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

  /**
   * Reads a page and verifies its checksum. Following a corrupted link could hide part of the
   * b-tree, and we would then miss changes to that part.
   */
  #readIntact(pageNumber: number): Buffer | undefined {
    const page = this.#engine.corruption.check(pageNumber)?.page;
    return page && Buffer.from(page.buffer, page.byteOffset, page.length);
  }
}
