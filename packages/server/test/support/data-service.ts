// Served members with tables and locks, for the tests of the data on the cluster page.

import { locks } from "@quorate/locks";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { defineState, table } from "@quorate/state";
import { onTestFinished } from "vitest";
import { hashToken, serve, type ServeOptions } from "../../src/index.ts";

const shop = defineState({
  tables: { stock: table<number>("stock"), secrets: table<string>("secrets") },
  publishedTables: ["stock"],
  commands: {
    set: ({ stock }, counts: Record<string, number>) => {
      for (const [item, count] of Object.entries(counts)) stock.set(item, count);
    },
  },
});

/** The locks have an unusual name, which the page must find. */
const state = { shop, leases: locks.state };

/** Each token is the name of its role. */
const tokens = (["read", "write", "admin"] as const).map((role) => {
  return { name: role, role, hash: hashToken(role) };
});

/** Starts a cluster that ends with the test. */
export async function servedMembers(ids: readonly string[], options: ServeOptions = {}) {
  const network = memoryNetwork();
  const start = async (id: string) => {
    const node = await startNode({
      cluster: "shop",
      id,
      members: Object.fromEntries(ids.map((member) => [member, member])),
      state,
      storage: memoryLogStorage(),
      transport: network.transport(id),
      onEvent: () => {},
    });
    const service = await serve(node, { http: 0, access: { tokens }, ...options });
    onTestFinished(async () => {
      await node.close({ timeoutMs: 0 });
      await service.close();
    });
    await node.ready();
    return { node, service };
  };
  return Promise.all(ids.map(start));
}

export async function servedMember(options: ServeOptions = {}) {
  const [member] = await servedMembers(["a"], options);
  if (member === undefined) throw new Error("the cluster has no member");
  return member;
}
