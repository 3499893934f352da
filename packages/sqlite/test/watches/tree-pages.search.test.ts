// Checks that we find the same pages for each b-tree as SQLite's `dbstat` table does. The random
// writes build trees with several levels, and cause pages freed by one tree to be reused by
// another. Set QUORATE_SEED to try different seeds.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { byDepth } from "@quorate/repo/depth";
import { seedsOf } from "@quorate/repo/seeds";
import { mulberry } from "@quorate/testkit/random";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { emptyDatabase, PAGE_BYTES, setJournalMode } from "../../src/pages/page.ts";
import {
  linksOfOverflowPage,
  linksOfTreePage,
  usableBytesOf,
} from "../../src/watches/page-links.ts";
import { type ReadLinks, TreePages } from "../../src/watches/tree-pages.ts";

const seedCount = byDepth({ normal: 2, deep: 10, deepest: 200 });
const STEPS = 120;

const SCHEMA = `
  create table plain (k integer primary key, v); create index by_v on plain (v);
  create table keyed (k primary key, v) without rowid;`;

test.each(seedsOf(seedCount))(
  "a list of pages reports every change, and no other once it is complete, with the seed %i",
  (seed) => {
    const random = mulberry(seed * 7919);
    using file = new File(seed % 2 === 0 ? "usual" : "imported");
    const trees = file.trees().map(({ name, rootPage }) => {
      return { name, list: new TreePages(rootPage, file.readLinks) };
    });

    for (let step = 0; step < STEPS; step += 1) {
      const before = trees.map(({ name, list }) => {
        // A list may miss any number of updates, or get only a part of the pages.
        for (let left = Math.floor(random() * 4); left > 0; left -= 1) list.update();
        return { name, list, isComplete: !list.noteCommit([]), pages: file.pagesOf(name) };
      });
      const changed = file.commit(randomWrite(random));
      for (const { name, list, isComplete, pages } of before) {
        const isChanged = changed.some((pageNumber) => pages.has(pageNumber));
        expect(list.noteCommit(changed), `${name} in step ${step}`).toBe(isChanged || !isComplete);
      }
    }

    for (const { name, list } of trees) {
      const pages = file.pagesOf(name);
      const isListed = (pageNumber: number): boolean => {
        while (list.noteCommit([])) list.update();
        return list.noteCommit([pageNumber]);
      };
      expect(file.pageNumbers().filter(isListed), `pages of ${name}`).toEqual([...pages]);
    }
  },
);

test("a b-tree with too many pages counts as changed by every commit", () => {
  using file = new File("usual");
  file.commit("insert into keyed values (1, zeroblob(50000))");
  const rootPage = file.trees().find(({ name }) => name === "keyed")?.rootPage ?? 0;
  const list = new TreePages(rootPage, file.readLinks, 10);

  list.update();

  expect(list.noteCommit([])).toBe(true);
});

function randomWrite(random: () => number): string {
  const below = (limit: number) => Math.floor(random() * limit);
  const table = below(2) === 0 ? "plain" : "keyed";
  const first = below(2000) - 100;
  const last = first + below(below(2) === 0 ? 3 : 300);
  // Most sizes are near those from which a cell of an index or of a table overflows.
  const size = ([0, 900, 4000, 8100][below(4)] ?? 0) + below(200);
  const keys = `with s(k) as (select ${first} union all select k + 1 from s where k < ${last})`;
  const where = `where k between ${first} and ${last}`;
  const dice = below(40);
  if (dice === 0) return `delete from ${table}`;
  if (dice < 10) return `delete from ${table} ${where}`;
  if (dice < 20) return `update ${table} set v = substr(v, 2) || '${below(10)}' ${where}`;
  return `${keys} replace into ${table} select k, printf('%.*c', ${size} + k % 50, 'x') from s`;
}

/** A database of plain SQLite, with the bytes of its last commit. */
class File {
  readonly #path = join(temporaryDirectory(), "trees.db");
  readonly #database: DatabaseSync;
  #bytes = Buffer.alloc(0);

  constructor(format: "usual" | "imported") {
    if (format === "imported") writeFileSync(this.#path, unusualDatabase());
    this.#database = new DatabaseSync(this.#path);
    this.#database.exec("pragma synchronous = off; pragma journal_mode = off");
    this.commit(SCHEMA);
  }

  /** Returns the numbers of the changed pages. */
  commit(sql: string): number[] {
    const before = this.#bytes;
    this.#database.exec(sql);
    this.#bytes = readFileSync(this.#path);
    return this.pageNumbers().filter((at) => !pageOf(before, at).equals(pageOf(this.#bytes, at)));
  }

  pageNumbers(): number[] {
    return Array.from({ length: this.#bytes.length / PAGE_BYTES }, (_, at) => at + 1);
  }

  trees() {
    const rows = this.#database.prepare("select name, rootpage from sqlite_schema").all();
    return rows.map(({ name, rootpage }) => ({ name: String(name), rootPage: Number(rootpage) }));
  }

  pagesOf(name: string): Set<number> {
    const pages = this.#database.prepare("select pageno from dbstat where name = ? order by 1");
    return new Set(pages.all(name).map(({ pageno }) => Number(pageno)));
  }

  readonly readLinks: ReadLinks = ({ pageNumber, isOverflow }) => {
    const page = pageOf(this.#bytes, pageNumber);
    return isOverflow
      ? linksOfOverflowPage(page)
      : linksOfTreePage(page, usableBytesOf(this.#bytes));
  };

  [Symbol.dispose](): void {
    this.#database.close();
  }
}

/** Returns an empty database with `auto_vacuum`, which moves pages, and with reserved bytes. */
function unusualDatabase(): Buffer {
  const page = Buffer.from(emptyDatabase());
  const reservedBytes = 32;
  setJournalMode(page, "rollback");
  page.writeUInt8(reservedBytes, 20);
  page.writeUInt32BE(1, 52); // the largest root page, which switches `auto_vacuum` on
  page.writeUInt16BE(PAGE_BYTES - reservedBytes, 105); // the start of the cells
  return page;
}

function pageOf(bytes: Buffer, pageNumber: number): Buffer {
  return bytes.subarray((pageNumber - 1) * PAGE_BYTES, pageNumber * PAGE_BYTES);
}
