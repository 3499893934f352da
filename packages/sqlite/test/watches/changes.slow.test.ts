// A watch sees every way in which a commit can change its result, and runs for no other commit.

import type { DatabaseSync } from "node:sqlite";
import { expect, test, vi } from "vitest";
import { pagesPerUpdate } from "../../src/watches/tree-pages.ts";
import { roles, smallLimits } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";
import { DELIVERY_MS, Followed } from "./followed.ts";

/** 8,000 equal characters, and then the one that is given. Its place is in an overflow page. */
const long = (last: string) => `printf('%.8000c', 'x') || '${last}'`;

const schema = `
  create table parents (id integer primary key); insert into parents values (1);
  create table children (parent references parents on delete cascade);
  insert into children values (1);
  create table events (n); create table audit (n);
  create trigger audited after insert on events begin insert into audit values (new.n); end;
  create table viewed (n); create view doubled as select 2 * n as n from viewed;
  create table lefts (k, n); create table rights (k); insert into lefts values (1, 1);
  create virtual table search using fts5 (text);
  create table articles (text); insert into articles values ('old');
  create virtual table outside using fts5 (text, content = articles);
  create table keyed (k primary key, v) without rowid; insert into keyed values (1, ${long("a")});
  create table texts (text); insert into texts values (${long("a")});
  create table cleared (n); insert into cleared values (1), (2);
  create table gaps (n); insert into gaps (rowid, n) values (7, 1);
  create table altered (a); insert into altered values (1);
  create table serial (id integer primary key autoincrement);
  create table files (data); create table hidden (n); create table logged (n);`;

const cases = [
  ["a cascade", "select * from children", "delete from parents"],
  ["a trigger", "select * from audit", "insert into events values (1)"],
  ["a view", "select * from doubled", "insert into viewed values (1)"],
  ["USING", "select n from lefts join rights using (k)", "insert into rights values (1)"],
  ["FTS5", "select * from search ('tea')", "insert into search values ('green tea')"],
  ["a shadow table", "select id from search_content", "insert into search values ('coffee')"],
  ["external content", "select * from outside", "update articles set text = 'new'"],
  [
    "an overflow page",
    "select substr(text, -1) from texts",
    `update texts set text = ${long("b")}`,
  ],
  ["WITHOUT ROWID", "select substr(v, -1) from keyed", `update keyed set v = ${long("b")}`],
  ["a truncation", "select count(*) from cleared", "delete from cleared"],
  ["AUTOINCREMENT", "select * from sqlite_sequence", "insert into serial values (null)"],
  ["many parts", "select length(data) from files", "insert into files values (zeroblob(200000))"],
  ["a function that reads", "select count_hidden()", "insert into hidden values (1)"],
  ["a function that writes", "select * from logged", "insert into events values (write_log())"],
  ["a pragma", "pragma application_id", "pragma application_id = 5"],
  ["a new column", "select * from altered", "alter table altered add b default 2"],
  ["a new table", "select count(*) from sqlite_schema", "create table later (n)"],
  ["VACUUM", "select rowid from gaps", "vacuum"],
  ["a write after VACUUM", "select n from gaps", "update gaps set n = 2"],
] as const;

function setup(connection: DatabaseSync): void {
  const countHidden = () => connection.prepare("select n from hidden").all().length;
  connection.function("count_hidden", countHidden);
  connection.function(
    "write_log",
    () => connection.prepare("insert into logged values (1)").run().changes,
  );
}

test.each(roles)("a watch at the %s sees each kind of change", async (role) => {
  const cluster = await VirtualCluster.start([schema], { setup, limits: smallLimits });
  const db = cluster[role];
  for (const [name, query, write] of cases) {
    const stop = new AbortController();
    const before = await cluster.settle(db.execute(query));
    const watch = new Followed(db, query, [], { signal: stop.signal });
    await cluster.clock.run(DELIVERY_MS);

    await cluster.settle(cluster.leader.execute(write));
    await cluster.clock.run(DELIVERY_MS);

    const after = await cluster.settle(db.execute(query));
    expect.soft(watch.results, name).toEqual([before.rows, after.rows]);
    stop.abort();
  }
});

test("writes to another table run no query, even if they reuse the pages of its table", async () => {
  const cluster = await VirtualCluster.start([
    `create table watched (n, at, text); create index by_n on watched (n); create table other (text);
     insert into watched values (1, '2020-01-01', ''), (2, null, zeroblob(30000))`,
  ]);
  const { leader, follower } = cluster;
  const query = "select date(at) as day from watched where n in (select value from json_each(?))";
  const watch = new Followed(follower, query, ["[1]"]);
  await cluster.clock.run(DELIVERY_MS);
  await cluster.settle(leader.sql`delete from watched where n = 2`);
  await cluster.clock.run(DELIVERY_MS);
  const read = vi.spyOn(follower.engine, "read");

  await cluster.settle(leader.sql`insert into other values (randomblob(50000))`);
  await cluster.settle(leader.sql`update other set text = randomblob(50000)`);
  await cluster.settle(leader.sql`delete from other`);
  await cluster.clock.run(DELIVERY_MS);

  expect(read).not.toHaveBeenCalled();
  expect(watch.results).toEqual([[{ day: "2020-01-01" }]]);
});

test("a watch sees a change in a part of a large table whose pages are not listed yet", async () => {
  const cluster = await VirtualCluster.start([
    `create table files (data); insert into files values (zeroblob(${1.2 * pagesPerUpdate * 4096}))`,
  ]);
  const { leader } = cluster;
  const watch = new Followed(leader, "select hex(substr(data, -1)) as last from files");
  await cluster.clock.run(DELIVERY_MS);

  await cluster.settle(leader.sql`update files set data = unhex(hex(substr(data, 2)) || '01')`);
  await cluster.clock.run(DELIVERY_MS);

  expect(watch.results).toEqual([[{ last: "00" }], [{ last: "01" }]]);
});

test("a query that reads the time runs again without a commit", async () => {
  const cluster = await VirtualCluster.start(["create view today as select date() as day"]);
  const { leader } = cluster;
  const read = vi.spyOn(leader.engine, "read");
  const queries = ["select * from today", "select date(?)", "select current_date"];
  const watches = queries.map((sql) => new Followed(leader, sql, sql.includes("?") ? ["now"] : []));
  await cluster.clock.run(DELIVERY_MS);
  read.mockClear();

  await cluster.clock.run(DELIVERY_MS);

  expect(new Set(read.mock.calls.map(([[first]]) => first?.sql))).toEqual(new Set(queries));
  expect(watches.filter(({ hasEnded }) => hasEnded)).toEqual([]);
});
