// Reads in the calling thread, while other processes write and nodes end.

import { findFreePorts } from "@quorate/testkit/ports";
import { expect, test } from "vitest";
import type { Scope } from "./support/obey.ts";
import { Project, threeNodes } from "./support/project.ts";

const ACCOUNTS = `
  create table accounts (id integer primary key, balance, padding);
  with recursive n (i) as (values (1) union all select i + 1 from n where i < 200)
  insert into accounts select i, 100, randomblob(1000) from n;
  create table done (a)`;

/** Every second transfer is rolled back halfway, and `serialize` makes a checkpoint. */
function transfer({ db }: Scope): void {
  const add = db.prepare("update accounts set balance = balance + ? where id % 20 = ?");
  for (let round = 0; round < 120; round += 1) {
    db.exec("begin immediate");
    add.run(-1, round % 20);
    if (round % 2 === 0) add.run(1, (round + 7) % 20);
    db.exec(round % 2 === 0 ? "commit" : "rollback");
    if (round % 4 === 0) db.serialize();
  }
  db.exec("insert into done values (1)");
}

function sumUntilDone({ db }: Scope): unknown[] {
  const sums = new Set<unknown>();
  while (db.prepare("select * from done").get() === undefined) {
    sums.add(db.prepare("select sum(balance) from accounts").pluck().get());
  }
  return [...sums];
}

type Page = {
  readonly sql: string;
  readonly consistency: "lease" | "linearizable";
  readonly attempts: number;
};

/** Returns the fewest messages to the node that a page of 30 reads has needed. */
function hopsOfPage({ Database }: Scope, { sql, consistency, attempts }: Page): number {
  const { prototype } = process.getBuiltinModule("node:worker_threads").MessagePort;
  const postMessage = Reflect.get(prototype, "postMessage");
  const db = new Database("shop.db", { consistency });
  let hops = 0;
  let fewest = Infinity;
  prototype.postMessage = function (...args) {
    hops += 1;
    Reflect.apply(postMessage, this, args);
  };
  for (let attempt = 0; attempt < attempts && fewest > 0; attempt += 1) {
    hops = 0;
    for (let read = 0; read < 30; read += 1) db.prepare(sql).get();
    fewest = Math.min(fewest, hops);
  }
  prototype.postMessage = postMessage;
  db.close();
  return fewest;
}

test("sums are right beside open transactions and constant checkpoints", async () => {
  const project = new Project();
  const host = await project.start().exec(ACCOUNTS);
  const guest = await project.start().open();

  const [sums] = await Promise.all([host.run(sumUntilDone), guest.run(transfer)]);

  expect(sums).toEqual([20_000]);
});

test("each node sees the latest write, and asks for each read only if linearizable", async () => {
  const project = new Project("export default { timeoutMs: 120_000 }");
  const variables = await threeNodes();
  const open = (at: number) => project.start(variables[at]).open();
  const all = await Promise.all([open(0), open(1), open(2)]);
  await all[0].exec("create table t as select 0 as a");

  for (const [value, writer] of [...all, ...all, ...all].entries()) {
    await writer.exec(`update t set a = ${value}`);
    const seen = await Promise.all(all.map((each) => each.values("select a from t")));
    expect(seen).toEqual([[value], [value], [value]]);
  }

  const leased = { sql: "select a from t", consistency: "lease", attempts: 200 } as const;
  const confirmed = { ...leased, consistency: "linearizable", attempts: 3 } as const;
  for (const program of all) {
    expect(await program.run(hopsOfPage, leased)).toBe(0);
    expect(await program.run(hopsOfPage, confirmed)).toBeGreaterThanOrEqual(30);
  }
});

test("a look at the schema waits for another node's migration, and is then local", async () => {
  const project = new Project("export default { timeoutMs: 120_000 }");
  const variables = await threeNodes();
  const open = (at: number) => project.start(variables[at]).open();
  const [first, second] = await Promise.all([open(0), open(1), open(2)]);
  const sql = "select name from sqlite_schema";
  const tables = Array.from({ length: 20 }, (_, at) => `t${at}`);
  await second.values("select 1");
  await first.exec("begin; pragma user_version");

  const looking = second.values(sql);
  await first.exec(`commit; ${tables.map((name) => `create table ${name} (a);`).join("")}`);

  expect(await looking).toEqual(tables);
  expect(await second.run(hopsOfPage, { sql, consistency: "lease", attempts: 200 })).toBe(0);
});

test("the metrics count local reads, at the level of the options file", async () => {
  const [port] = await findFreePorts(1);
  const project = new Project(`export default { onEvent() {}, consistency: "linearizable" }`);
  const program = await project.start({ QUORATE_ADMIN: String(port) }).open();
  const counted = async () => {
    const text = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    return Number(/operation_duration_seconds_count\{.*linearizable.*\} (\d+)/.exec(text)?.[1]);
  };

  await program.run(({ db }) => {
    for (let read = 0; read < 1000; read += 1) db.prepare("select 1").get();
  });

  await expect.poll(counted).toBeGreaterThanOrEqual(1000);
});

test("a thread reads the writes of the next node after its own node has crashed", async () => {
  const project = new Project(
    `const die = () => process.reallyExit(7);
    export default { onEvent() {}, setup: (db) => db.function("die", die) }`,
  );
  const host = await project.start().exec("create table t as select 1 as a");
  const guest = await project.start().open();
  await host.values("select a from t");

  await guest.run(({ db }) => db.exec("update t set a = die()")).catch(() => {});
  await guest.exec("update t set a = 2");

  expect(await host.values("select a from t")).toEqual([2]);
});

test("a worker that is terminated in its reads leaves the node to the main thread", async () => {
  const reader = `
    const db = require("@quorate/better-sqlite3")("shop.db").exec("create table t (a)");
    db.prepare("select * from t").all();
    require("node:worker_threads").parentPort.postMessage("reading");
    for (;;) db.prepare("select * from t").all();`;
  const program = new Project().launch(
    `const { Worker } = require("node:worker_threads");
    const worker = new Worker(${JSON.stringify(reader)}, { eval: true });
    worker.once("message", async () => {
      await worker.terminate();
      const db = require("@quorate/better-sqlite3")("shop.db").exec("insert into t values (1)");
      console.log(db.prepare("select a from t").pluck().get());
    });`,
    { FORCE_COLOR: "0" },
  );

  expect(await program.ended).toEqual({ exitCode: 0, output: "1\n" });
});
