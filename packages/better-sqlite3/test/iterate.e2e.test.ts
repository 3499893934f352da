// `iterate` loads rows on demand, and never mixes rows from two versions of the database.

import { expect, onTestFinished, test, vi } from "vitest";
import { Borrower } from "@quorate/sqlite/internal";
import type Database from "../src/index.ts";
import { Link } from "../src/link/link.ts";
import { connect, newPair } from "./support/pair.ts";

const { ours } = newPair();
const ALL = "select a from t order by rowid";
const numbers = Array.from({ length: 500 }, (_, at) => at + 1);

function open(): Database {
  const db = connect(ours);
  onTestFinished(() => void db.close());
  return db;
}

/** Stops the driver's clock, so that a busy machine can't make it load the remaining rows early. */
function fresh(): Database {
  const db = open().exec("drop table if exists t; create table t (a)");
  db.prepare("insert into t select value from json_each(?)").run(JSON.stringify(numbers));
  const now = vi.spyOn(performance, "now").mockReturnValue(performance.now());
  onTestFinished(() => now.mockRestore());
  return db;
}

/** Reads the first row locally. On a busy machine, the node may withdraw a loan, so this retries. */
function start(db: Database, sql: string) {
  using opening = vi.spyOn(Borrower.prototype, "openCursor");
  using calls = vi.spyOn(Link.prototype, "call");
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const rows = db.prepare(sql).pluck().iterate();
    calls.mockClear();
    const first: unknown = rows.next().value;
    const borrower = opening.mock.contexts.at(-1);
    onTestFinished(() => void rows.return?.());
    if (calls.mock.calls.length === 0 && borrower instanceof Borrower) {
      return { first, rows, loseLoan: () => borrower.close() };
    }
    rows.return?.();
  }
  throw new Error("the query never ran locally");
}

test("rows that nobody asks for aren't computed", () => {
  const db = fresh();
  const failsAtEnd = "select iif(a < 500, a, json('{')) from t";
  // The query can only succeed locally, so wait for a loan first.
  start(db, ALL).rows.return?.();

  const { first, rows } = start(db, failsAtEnd);

  expect(first).toBe(1);
  expect(() => [...rows]).toThrow("malformed JSON");
});

test("an iterator that stops early doesn't pin later reads to its version", () => {
  const db = fresh();
  start(db, ALL).rows.return?.();

  db.exec("delete from t where a > 1");

  expect([...db.prepare(ALL).pluck().iterate()]).toEqual([1]);
});

test("an iterator keeps its version while another connection writes and reads", () => {
  const db = fresh();
  const other = open();
  const { first, rows } = start(db, ALL);

  other.exec("update t set a = -a; alter table t add b");

  expect(other.prepare(ALL).pluck().get()).toBe(-1);
  expect([first, ...rows]).toEqual(numbers);
});

test("two iterators over the same SQL don't disturb each other", () => {
  const db = fresh();
  const [outer, inner] = [start(db, ALL), start(db, ALL)];

  expect([outer.first, ...outer.rows]).toEqual(numbers);
  expect([inner.first, ...inner.rows]).toEqual(numbers);
});

test("after losing its loan, an iterator continues if the rows it returned are the same", () => {
  const { first, rows, loseLoan } = start(fresh(), ALL);

  loseLoan();

  expect([first, ...rows]).toEqual(numbers);
});

test("after losing its loan, an iterator fails if the rows it returned are different", () => {
  const { rows, loseLoan } = start(fresh(), "select random() from t");

  loseLoan();

  expect(() => [...rows]).toThrow("QUORATE_TRANSACTION_LOST");
});

test("a slow iterator stops depending on its loan", () => {
  const { rows, loseLoan } = start(fresh(), "select random() from t");
  vi.spyOn(performance, "now").mockReturnValue(performance.now() + 1000);
  rows.next();

  loseLoan();

  expect([...rows]).toHaveLength(498);
});

test("a function that only later rows need is called once for each of them", () => {
  const seen: unknown[] = [];
  const db = fresh().function("note", (value: number) => (seen.push(value), value));

  const rows = [...db.prepare("select iif(a < 499, a, note(a)) from t").pluck().iterate()];

  expect(rows).toEqual(numbers);
  expect(seen).toEqual([499, 500]);
});
