// An open iterator returns its whole version, whatever another process does to the database.

import { expect, test } from "vitest";
import type { Scope } from "./support/obey.ts";
import { Project } from "./support/project.ts";

const TABLE = `
  create table t (a);
  with recursive n (i) as (values (1) union all select i + 1 from n where i < 500)
  insert into t select i from n`;
const numbers = Array.from({ length: 500 }, (_, at) => at + 1);

type Loop = { readonly sql: string; readonly waits: "blocking" | "awaiting" };

/** Reads a row, creates the file "started", waits for the file "done", and reads the rest. */
async function iterate({ db }: Scope, { sql, waits }: Loop): Promise<unknown[]> {
  const { existsSync, writeFileSync } = process.getBuiltinModule("node:fs");
  // Stop the driver's clock, so that a busy machine can't make it load the remaining rows early.
  const nowMs = performance.now();
  performance.now = () => nowMs;
  db.prepare("select 1").get();
  const rows = db.prepare(sql).pluck().iterate();
  const first: unknown = rows.next().value;
  writeFileSync("started", "");
  while (!existsSync("done")) {
    if (waits === "awaiting") await new Promise((resolve) => setImmediate(resolve));
  }
  return [first, ...rows];
}

function interfere({ db }: Scope, script: string, checkpoints: boolean): void {
  const { existsSync, writeFileSync } = process.getBuiltinModule("node:fs");
  while (!existsSync("started"));
  db.exec(script);
  if (checkpoints) db.serialize();
  writeFileSync("done", "");
}

async function startPair() {
  const project = new Project();
  const host = await project.start().exec(TABLE);
  return { host, guest: await project.start().open() };
}

test("a schema change doesn't affect a blocked loop, and the next query sees it", async () => {
  const { host, guest } = await startPair();

  const [rows] = await Promise.all([
    host.run(iterate, { sql: "select * from t", waits: "blocking" }),
    guest.run(interfere, "drop table t; create table t as select 'new' as b", false),
  ]);

  expect(rows).toEqual(numbers);
  expect(await host.run(({ db }) => db.prepare("select * from t").all())).toEqual([{ b: "new" }]);
});

test("a checkpoint lets an awaiting loop load its rows first", async () => {
  const { host, guest } = await startPair();

  const [rows] = await Promise.all([
    host.run(iterate, { sql: "select a from t", waits: "awaiting" }),
    guest.run(interfere, "update t set a = -a", true),
  ]);

  expect(rows).toEqual(numbers);
});

test("a write doesn't affect a query whose later rows call a custom function", async () => {
  const { host, guest } = await startPair();
  await host.run(({ db }) => void db.function("same", (value: number) => value));

  const [rows] = await Promise.all([
    host.run(iterate, { sql: "select iif(a < 499, a, same(a)) from t", waits: "blocking" }),
    guest.run(interfere, "update t set a = -a", false),
  ]);

  expect(rows).toEqual(numbers);
});

test("a checkpoint doesn't wait forever for a blocked loop, which never mixes versions", async () => {
  const { host, guest } = await startPair();

  const [outcome] = await Promise.all([
    host
      .run(iterate, { sql: "select a from t", waits: "blocking" })
      .catch((error: unknown) => Object(error).code),
    guest.run(interfere, "update t set a = -a", true),
  ]);

  // On a busy machine, the node may withdraw the loan, in which case all rows are loaded at once.
  expect(["QUORATE_TRANSACTION_LOST", numbers]).toContainEqual(outcome);
});
