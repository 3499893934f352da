// The stack of an error names the function that awaits the call, at every entrance.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { describe, expect, test } from "vitest";
import { openDatabase } from "../src/index.ts";
import { libsql } from "../src/libsql/index.ts";
import { type Shop, startShop } from "./support/shop.ts";

type Calls = Record<string, () => Promise<unknown>>;

async function checkoutRoute(call: () => Promise<unknown>): Promise<void> {
  await call();
}

async function refundRoute(call: () => Promise<unknown>): Promise<void> {
  await call();
}

function stackOf(error: unknown): string | undefined {
  return error instanceof Error ? error.stack : undefined;
}

/** Returns the calls that succeed, or whose error lacks the caller. */
async function anonymous({ cluster }: Shop, calls: Calls): Promise<string[]> {
  const names = [];
  for (const [name, call] of Object.entries(calls)) {
    const stack = await cluster.settle(checkoutRoute(call).catch(stackOf));
    if (!String(stack).includes("checkoutRoute")) names.push(name);
  }
  return names;
}

describe.each([false, true])("with a worker: %s", (hasWorker) => {
  test("a rejected call names its caller", async () => {
    const shop = await startShop({ hasWorker });
    const { db, node, client, locks } = shop;
    await shop.cluster.settle(locks.acquire("held"));
    const calls: Calls = {
      command: () => node.call.shop.reject("a"),
      keyed: () => node.call.shop.reject("a", { idempotencyKey: "k" }),
      query: () => node.read.shop.faultyQuery("a"),
      watch: () => node.watch.shop.faultyQuery("a").next(),
      insert: () => db.sql`insert into notes values (null)`,
      select: () => db.sql`select nope from notes`,
      stale: () => db.stale.execute("select nope from notes"),
      batch: () => db.batch((sql) => [sql`select nope`]),
      transaction: () => db.transaction((tx) => tx.sql`select nope`),
      overlooked: () => db.transaction((tx) => void tx.sql`select nope`),
      migrate: () => db.migrate(["nope"]),
      libsql: () => libsql(db).execute("select nope"),
      lock: () => locks.acquire("held", { waitMs: 0 }),
      clientCommand: () => client.call.shop.reject("a"),
      clientQuery: () => client.read.shop.faultyQuery("a"),
      propose: () => node.raft.propose(Uint8Array.of(1)),
      transfer: () => node.raft.transferLeadership("unknown"),
    };
    expect(await anonymous(shop, calls)).toEqual([]);
  });
});

test("a call that times out names its caller", async () => {
  const shop = await startShop();
  const { db, node, locks } = shop;
  const soon = { timeoutMs: 50 };
  shop.cluster.isolate(node.id);
  const calls: Calls = {
    batch: () => node.batch((call) => [call.shop.buy("a")], soon),
    query: () => node.read.shop.get("a", soon),
    ready: () => node.ready(soon),
    select: () => db.execute("select 1", [], soon),
    inspect: () => locks.inspect("a"),
    job: () => locks.runOnce("a", { dueAt: 1, ttlMs: 100 }, () => {}),
  };
  expect(await anonymous(shop, calls)).toEqual([]);
});

test("each call of a failed bundle names only its own caller", async () => {
  const { cluster, node } = await startShop();
  cluster.isolate(node.id);
  const buy = () => node.call.shop.buy("a", { timeoutMs: 50 });
  const results = await cluster.settle(Promise.allSettled([checkoutRoute(buy), refundRoute(buy)]));
  const stacks = results.map((result) => stackOf(Reflect.get(result, "reason")));
  const routes = stacks.map((stack) => stack?.match(/\w+Route/g));
  expect(routes).toEqual([["checkoutRoute"], ["refundRoute"]]);
});

test("a failed start names its caller", async () => {
  const file = join(temporaryDirectory(), "file");
  writeFileSync(file, "");
  const starts = [
    () => start({ state: {}, data: file }),
    () => start({ state: { wrong: {} as never }, data: ":memory:" }),
    () => openDatabase({ data: ":memory:", setup: (connection) => connection.exec("nope") }),
  ];
  for (const each of starts) {
    expect(await checkoutRoute(each).catch(stackOf)).toContain("checkoutRoute");
  }
});
