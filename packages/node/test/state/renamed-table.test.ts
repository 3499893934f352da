// A release whose stored names of tables differ from those of the records.

import { defineState, table } from "@quorate/state";
import { expect, test } from "vitest";
import { reported } from "../support/fleet.ts";
import { ALONE, fleet, useFleet } from "../support/fleet-setup.ts";

useFleet();

const first = defineState({
  tables: { orders: table<number>("orders") },
  commands: { add: ({ orders }) => orders.set("tea", 1) },
});

async function deploy(counters: unknown) {
  const old = await fleet.start(1, { ...ALONE, state: { counters: first as never } });
  expect(await fleet.writing([old])).toEqual([1]);
  await old.close();
  return fleet.start(1, { ...ALONE, disk: old.disk, state: { counters: counters as never } });
}

test("a release that has changed the stored name of a table does not become ready", async () => {
  const node = await deploy(defineState({ tables: { orders: table<number>("orders2") } }));
  const rejection = { hint: expect.stringContaining('restore table("orders")') };
  await expect(fleet.ready([node])).rejects.toMatchObject(rejection);
  await expect(fleet.ready([node])).rejects.toMatchObject(rejection);
});

test("a release that drops the old table becomes ready", async () => {
  const tables = { orders: table<number>("orders2") };
  const node = await deploy(defineState({ tables, migrations: { old: { drop: "orders" } } }));
  await fleet.ready([node]);
  expect(reported(node)).toEqual([]);
});

test("a release that may be a rollback becomes ready with a warning", async () => {
  const node = await deploy(defineState({ tables: { users: table<number>("users") } }));
  await fleet.ready([node]);
  expect(reported(node)).toEqual([expect.stringContaining('restore table("orders")')]);
});
