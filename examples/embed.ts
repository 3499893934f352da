// Replicate your own state machine, here a counter on three nodes in one process. In production,
// each machine starts one node, with a durable storage and a transport over the network.

import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { add, Counter } from "./counter.ts";

const members = { n1: {}, n2: {}, n3: {} }; // a network in memory needs no addresses
const network = memoryNetwork();
const nodes = await Promise.all(
  Object.keys(members).map((id) =>
    RaftNode.start({
      id,
      members,
      storage: memoryLogStorage(),
      transport: network.transport(id),
      stateMachine: new Counter(),
    }),
  ),
);
// Only the leader accepts proposals, so wait until a node wins the election.
const leader = await Promise.any(
  nodes.map(async (node) => {
    for await (const { role } of node.status()) if (role === "leader") return node;
    throw new Error("closed before it was elected");
  }),
);
const { result, index } = await leader.propose(add(1));
console.log(`committed at index ${index}: the counter is ${result}`);
for (const node of nodes) {
  const { result: value } = await node.query("value", { consistency: "stale", minIndex: index });
  console.log(`${node.currentStatus().id} has ${value}`);
}
await Promise.all(nodes.map((node) => node.close()));
