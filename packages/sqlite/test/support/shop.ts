// A cluster with every entrance that an application has: tables, SQL, locks, HTTP and a client.

import { locks } from "@quorate/locks";
import type { StateNode } from "@quorate/node";
import { serve } from "@quorate/server";
import { defineState, rejection, table } from "@quorate/state";
import { connect } from "quorate/client";
import { onTestFinished } from "vitest";
import { VirtualCluster } from "./virtual-cluster.ts";

/** `onBuy` runs inside the command `buy`. */
export async function startShop({ hasWorker = false, onBuy = () => {} } = {}) {
  const shop = defineState({
    tables: { items: table<string>("items") },
    commands: {
      buy({ items }, item: string) {
        onBuy();
        items.set(item, item);
        return item;
      },
      reject: (_tables, item: string) => rejection("SOLD_OUT", { item }),
    },
    queries: {
      get: ({ items }, item: string) => items.get(item),
      faultyQuery(_tables, item: string): string {
        throw new TypeError(item);
      },
    },
  });
  const state = { shop, locks: locks.state };
  const steps = ["create table notes (text not null)"];
  const cluster = await VirtualCluster.start(steps, { hasWorker, node: { state } });
  const { clock, leader, follower: db } = cluster;
  // The cluster has this state, but does not keep its type.
  const node = db.node as unknown as StateNode<typeof state>;
  const service = await serve(leader.node, { access: "open" });
  const client = connect<typeof state>({
    endpoints: ["http://localhost:1"],
    fetch: async (url, init) => service.handle(new Request(url, init)),
    clock,
  });
  onTestFinished(() => client.close());
  return { cluster, leader, db, node, service, client, locks: locks(node, { clock }) };
}

export type Shop = Awaited<ReturnType<typeof startShop>>;
