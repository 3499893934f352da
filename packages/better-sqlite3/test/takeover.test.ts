// A call that may have run on a node that has ended is retried only if it cannot have committed.

import { VirtualCluster } from "@quorate/sqlite/fixtures";
import { expect, test } from "vitest";
import { FunctionProxies } from "../src/node-thread/function-proxies.ts";
import { OpenConnection } from "../src/node-thread/open-connection.ts";
import type { ConnectionSettings, SavedConnection } from "../src/protocol.ts";

const WRITE = "insert into t values (1)";
const unknown = { code: "QUORATE_WORKER_FAILED", outcome: "unknown" };
const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none" };

/** Runs `script`, and continues its connection as the next node would. */
async function takeOverAfter(script: string) {
  const cluster = await VirtualCluster.start(["create table t (a)"]);
  const node = { database: cluster.leader, functions: new FunctionProxies(undefined) };
  const parts = { ...node, connections: new Map(), callbacks: { count: 0 } };
  const open = (saved?: SavedConnection) =>
    new OpenConnection(parts as never, {} as ConnectionSettings, saved);
  const first = open();
  await cluster.settle(first.executeScript(script));
  const next = open({ session: first.saved, functions: new Map() });
  await cluster.settle(first.close());
  const sender = (mayHaveRun: boolean) => (sql: string) => {
    next.mayHaveRun = mayHaveRun;
    return cluster.settle(next.executeScript(sql));
  };
  return { run: sender(false), retry: sender(true) };
}

test("a COMMIT in flight has an unknown outcome, and the usual rollback works", async () => {
  const { run, retry } = await takeOverAfter(`begin; ${WRITE}`);

  await expect(retry("commit")).rejects.toMatchObject(unknown);

  await run("rollback");
  await run(`begin; ${WRITE}; commit`);
});

test("after an inner RELEASE in flight, no later statement commits alone", async () => {
  const { run, retry } = await takeOverAfter(`begin; savepoint s; ${WRITE}`);

  await expect(retry("release s")).rejects.toMatchObject(unknown);
  await run("rollback to s");

  await expect(run(WRITE)).rejects.toMatchObject(lost);
});

test("a write in flight inside of a transaction has had no effect", async () => {
  const { retry } = await takeOverAfter("begin");

  await expect(retry(WRITE)).rejects.toMatchObject(lost);
});
