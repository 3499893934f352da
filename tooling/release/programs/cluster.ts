// Serves a replicated counter for `client.ts` to test against. Takes the cluster members as a JSON
// argument, and shuts down the leader's server once the counter reaches 10.
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { startNode } from "@quorate/node";
import { serve } from "@quorate/server";
import { defineState, rejection, table } from "@quorate/state";

const counter = defineState({
  tables: { values: table<number>("values") },
  commands: {
    add({ values }, by: number) {
      if (by < 0) return rejection("NEGATIVE", { by });
      values.set("sum", (values.get("sum") ?? 0) + by);
      return values.get("sum");
    },
  },
  queries: { get: ({ values }, key: string) => values.get(key) ?? 0 },
});
export const state = { counter };

const members: Record<string, { http: string; client: string }> = JSON.parse(process.argv[2] ?? "");
const network = memoryNetwork();
const portOf = (address: string): number => Number(address.split(":").at(-1));
const running = await Promise.all(
  Object.entries(members).map(async ([id, { http, client }]) => {
    const node = await startNode({
      cluster: "trial",
      id,
      members,
      state,
      storage: memoryLogStorage(),
      transport: network.transport(id),
    });
    await node.ready();
    return { node, service: await serve(node, { http: portOf(http), client: portOf(client) }) };
  }),
);
console.log("ready");

for await (const sum of running[0]?.node.watch.counter.get("sum") ?? []) if (sum >= 10) break;
const leader =
  running.find(({ node }) => node.raft.currentStatus().role === "leader") ?? running[0];
await leader?.service.close();
// The client keeps watching the counter until it sees this write.
await running.find((each) => each !== leader)?.node.call.counter.add(100, { timeoutMs: 60_000 });
