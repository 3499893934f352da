// A release whose stored names of tables differ from those of the records.

import { defineState, type State, table } from "@quorate/state";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { Cluster } from "../support/state-cluster.ts";

let cluster: Cluster;
beforeEach(() => {
  cluster = new Cluster();
});

const first = defineState({
  tables: { orders: table<number>("orders") },
  commands: { add: ({ orders }) => orders.set("tea", 1) },
});

async function deploy(shop: State[string]) {
  const alone = { members: { a: "a" } };
  const old = await cluster.startWith("a", { shop: first }, alone);
  await cluster.settle(old.call.shop.add());
  await old.close();
  const node = await cluster.startWith("a", { shop }, alone);
  onTestFinished(() => node.close());
  return node;
}

test("a release that has changed the stored name of a table does not become ready", async () => {
  const node = await deploy(defineState({ tables: { orders: table<number>("orders2") } }));
  const rejection = { hint: expect.stringContaining('table("orders")') };
  await expect(cluster.settle(node.ready())).rejects.toMatchObject(rejection);
  await expect(cluster.settle(node.ready())).rejects.toMatchObject(rejection);
});

test("a release that drops the old table becomes ready", async () => {
  const tables = { orders: table<number>("orders2") };
  const node = await deploy(defineState({ tables, migrations: { old: { drop: "orders" } } }));
  await cluster.settle(node.ready());
  expect(cluster.problems).toEqual([]);
});

/** A release with the given tables, whose commands and query take a table's name. */
function releaseWith(names: readonly string[], drop?: string) {
  return defineState({
    tables: Object.fromEntries(names.map((name) => [name, table<number>(name)])),
    commands: {
      fill: (tables, name: string) => tables[name]?.set("7", 1),
      clear: (tables, name: string) => void tables[name]?.delete("7"),
    },
    queries: { has: (tables, name: string) => tables[name]?.has("7") ?? false },
    migrations: drop === undefined ? {} : { old: { drop } },
  });
}

async function run(names: readonly string[], drop?: string) {
  const shop = releaseWith(names, drop);
  const node = await cluster.startWith("a", { shop }, { members: { a: "a" } });
  onTestFinished(() => node.close());
  return node;
}

/** Runs a release just long enough to write to one of its tables. */
async function fill(name: string, names: readonly string[]): Promise<void> {
  const node = await run(names);
  await cluster.settle(node.call.shop.fill(name));
  await cluster.settle(node.ready());
  await node.close();
}

const refusal = { code: "QUORATE_STATE_INVALID", message: expect.stringContaining('"seats"') };

test("a renamed table refuses commands, queries and feeds without a call to ready()", async () => {
  await fill("seats", ["seats"]);
  const node = await run(["bookings"]);
  await expect(cluster.settle(node.call.shop.fill("bookings"))).rejects.toMatchObject(refusal);
  await expect(cluster.settle(node.read.shop.has("bookings"))).rejects.toMatchObject(refusal);
  const feed = node.changes.shop.bookings?.();
  await expect(cluster.settle(Promise.resolve(feed?.next()))).rejects.toMatchObject(refusal);
  await expect(cluster.settle(node.ready())).rejects.toMatchObject(refusal);
});

test("a refused call can be retried with its key once the rename is rolled back", async () => {
  await fill("seats", ["seats"]);
  const key = { idempotencyKey: "once" };
  const renamed = await run(["bookings"]);
  const refused = renamed.call.shop.clear("seats", key);
  await expect(cluster.settle(refused)).rejects.toMatchObject(refusal);
  await renamed.close();
  const node = await run(["seats"]);
  expect(await cluster.settle(node.read.shop.has("seats"))).toBe(true);
  await cluster.settle(node.call.shop.clear("seats", key));
  expect(await cluster.settle(node.read.shop.has("seats"))).toBe(false);
});

test("a rollback works although it has an empty table and leaves a full one behind", async () => {
  await fill("seats", ["seats", "refunds"]);
  await fill("coupons", ["seats", "refunds", "coupons"]);
  await fill("seats", ["seats", "refunds"]);
  expect(cluster.problems).toEqual([]);
});

test("a release that replaced a table on purpose can be rolled back", async () => {
  await fill("seats", ["seats"]);
  const node = await run(["bookings"], "seats");
  await cluster.settle(node.call.shop.fill("bookings"));
  await cluster.settle(node.migrate());
  await node.close();
  await fill("seats", ["seats"]);
  expect(cluster.problems).toEqual([]);
});

test.each([
  { way: "adds the new table first", steps: [["seats", "users", "bookings"]] },
  { way: "removes the old table first", steps: [["users"]] },
  {
    way: "was rolled back before",
    steps: [
      ["seats", "users", "bookings"],
      ["seats", "users"],
    ],
  },
])("a rename that $way is refused too", async ({ steps }) => {
  await fill("seats", ["seats", "users"]);
  for (const names of steps) await fill("users", names);
  const node = await run(["users", "bookings"]);
  await expect(cluster.settle(node.call.shop.fill("bookings"))).rejects.toMatchObject(refusal);
});

test("a dropped table stays abandoned after its step has been removed", async () => {
  await fill("seats", ["seats", "users"]);
  const dropping = await run(["users", "bookings"], "seats");
  await cluster.settle(dropping.call.shop.fill("users"));
  await dropping.close();
  await fill("bookings", ["users", "bookings"]);
  expect(cluster.problems).toEqual([]);
});

test("a newer table that has been used doesn't look like a rename once it's empty", async () => {
  await fill("seats", ["seats"]);
  const both = await run(["seats", "queue"]);
  await cluster.settle(both.call.shop.fill("seats"));
  await cluster.settle(both.call.shop.fill("queue"));
  await cluster.settle(both.call.shop.clear("queue"));
  await both.close();
  const node = await run(["queue"]);
  expect(await cluster.settle(node.read.shop.has("queue"))).toBe(false);
  // Only the abandoned record counts, and not the stored table names.
  expect(node.machine.tables.size.keys).toBe(1);
});

/** Fills "seats" on three nodes, and then restarts the given ones with that table renamed. */
async function renameOn(ids: readonly string[]) {
  const startOne = async (id: string, name: string) => {
    const node = await cluster.startWith(id, { shop: releaseWith([name]) });
    onTestFinished(() => node.close());
    return node;
  };
  const nodes = {
    a: await startOne("a", "seats"),
    b: await startOne("b", "seats"),
    c: await startOne("c", "seats"),
  };
  await cluster.settle(nodes.a.call.shop.fill("seats"));
  for (const id of ["a", "b", "c"] as const) {
    if (!ids.includes(id)) continue;
    await nodes[id].close();
    nodes[id] = await startOne(id, "bookings");
    await expect(cluster.settle(nodes[id].ready())).rejects.toMatchObject(refusal);
  }
  return nodes;
}

test.each([[["c"]], [["b", "c"]]])(
  "the old release keeps working if a node of %j is elected with a renamed table",
  async (ids) => {
    const { a, b, c } = await renameOn(ids);
    const leader = [a, b].find(({ raft }) => raft.currentStatus().role === "leader");
    await cluster.settle(Promise.resolve(leader?.raft.transferLeadership("c")));
    await cluster.clock.run(3000);

    await cluster.settle(a.call.shop.clear("seats"));

    expect(c.raft.currentStatus().role).toBe("follower");
    expect(await cluster.settle(a.read.shop.has("seats"))).toBe(false);
  },
);

test("the leader stays if every node has renamed the table", async () => {
  const { a } = await renameOn(["a", "b", "c"]);
  await cluster.clock.run(3000);
  const { term } = a.raft.currentStatus();

  await cluster.clock.run(5000);

  expect(a.raft.currentStatus().term).toBe(term);
});
