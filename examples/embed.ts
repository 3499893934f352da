// Use the Raft library directly to replicate a sum across three nodes in one process. In
// production, you'd run one node per host, with durable storage and a network transport, as in
// key-value.ts.

import { text } from "node:stream/consumers";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { RaftNode, type StateMachine } from "@quorate/raft";

const members = { a: {}, b: {}, c: {} };
const network = memoryNetwork();
function startNode(id: string) {
  let sum = 0;
  const stateMachine: StateMachine<"sum", number, number> = {
    apply: (commands) => commands.map(({ data }) => (sum += data[0] ?? 0)),
    query: () => sum,
    snapshot: () => Buffer.from(String(sum)),
    restore: async (chunks) => void (sum = Number(await text(chunks))),
  };
  const transport = network.transport(id);
  return RaftNode.start({ id, members, stateMachine, transport, storage: memoryLogStorage() });
}
const nodes = await Promise.all(Object.keys(members).map(startNode));
for (const node of nodes) {
  await node.ready();
  console.log((await node.propose(Uint8Array.of(2), { forward: true })).result); // 2, 4, 6
}
await Promise.all(nodes.map((node) => node.close()));
