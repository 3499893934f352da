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

test("a release that may be a rollback becomes ready with a warning", async () => {
  const node = await deploy(defineState({ tables: { users: table<number>("users") } }));
  await cluster.settle(node.ready());
  const hint = expect.stringContaining('table("orders")');
  expect(cluster.problems).toMatchObject([{ event: { type: "incident", hint } }]);
});
