// Replicate a state across three nodes, each with its own data directory. This example runs them
// all in one process. In production, you'd run one node per host and set these options through the
// `QUORATE_*` environment variables.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { start } from "quorate";
import { freeAddresses } from "./free-addresses.ts";
import { shop } from "./shop.ts";

const peers = await freeAddresses(3);
const directory = await mkdtemp(join(tmpdir(), "replicated-state-"));

const startOne = (listen: string, position: number) =>
  start({
    state: shop,
    data: join(directory, `node-${position}`),
    listen,
    peers,
  });

const nodes = await Promise.all(peers.map(startOne));
for (const [position, node] of nodes.entries()) {
  await node.ready();
  const hits = await node.call.counters.add({ name: "hits", by: 1 });
  console.log(`node ${position + 1} incremented the counter to ${hits}`);
}

// Stop the leader. The other two nodes elect a new one, and calls keep working.
const leader = nodes.find((node) => node.raft.currentStatus().role === "leader");
await leader?.close();
const [survivor] = nodes.filter((node) => node !== leader);
const last = await survivor?.call.counters.add({ name: "hits", by: 1 });
console.log(`without the leader: ${last}, and read: ${await survivor?.read.counters.get("hits")}`);

await Promise.all(nodes.map((node) => node.close()));
await rm(directory, { recursive: true });
