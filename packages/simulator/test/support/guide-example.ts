// Checks that a deployment of the shop loses no confirmed order.
import assert from "node:assert/strict";
import { simulateApplication } from "@quorate/simulator";
import { defineState, table } from "@quorate/state";

type Order = { readonly cents: number; readonly currency?: string };
const tables = { orders: table<Order>("orders") };

const previous = defineState({
  tables,
  commands: {
    place({ orders }, cents: number) {
      const id = crypto.randomUUID();
      orders.set(id, { cents });
      return id;
    },
  },
});

const shop = defineState({
  tables,
  commands: {
    place({ orders }, cents: number) {
      const id = crypto.randomUUID();
      orders.set(id, { cents, currency: "EUR" });
      return id;
    },
  },
  queries: { order: ({ orders }, id: string) => orders.get(id) },
});

for (let seed = 1; seed <= 3; seed += 1) {
  // This map outlives the crashes, as the memory of your customers does.
  const confirmed = new Map<string, number>();
  await simulateApplication({
    seed,
    releases: [{ shop: previous }, { shop }],
    async main({ node, random, sleep, signal }) {
      while (!signal.aborted) {
        const cents = Math.ceil(random() * 10_000);
        // A call may fail while the cluster has no leader.
        const id = await node.call.shop.place(cents).catch(() => undefined);
        if (id !== undefined) confirmed.set(id, cents);
        await sleep(200);
      }
    },
    settle: {
      async check({ node }) {
        for (const [id, cents] of confirmed) {
          const order = await node.read.shop.order(id);
          assert.equal(order?.cents, cents, `the confirmed order ${id} is lost or changed`);
        }
      },
    },
  });
}
