// Use the Raft library directly to replicate a running total across three nodes in one process.
// In production, you'd run one node per host, with durable storage and a network transport, as in
// key-value.ts.

import { text } from "node:stream/consumers";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { type CommittedCommand, RaftNode } from "@quorate/raft";

class Total {
  #total = 0;

  // Every node applies the same commands in the same order.
  apply(commands: readonly CommittedCommand[]) {
    return commands.map(({ data }) => {
      this.#total += Number(new TextDecoder().decode(data));
      return this.#total;
    });
  }
  query() {
    return this.#total;
  }
  // Snapshots let a node discard old log entries.
  snapshot() {
    return Buffer.from(String(this.#total));
  }
  async restore(chunks: AsyncIterable<Uint8Array>) {
    this.#total = Number(await text(chunks));
  }
}

const members = { a: {}, b: {}, c: {} };
const network = memoryNetwork();

function startNode(id: string) {
  const storage = memoryLogStorage();
  const transport = network.transport(id);
  return RaftNode.start({ id, members, storage, transport, stateMachine: new Total() });
}

const nodes = await Promise.all(Object.keys(members).map(startNode));
for (const node of nodes) {
  await node.ready();
  const { result } = await node.propose(Buffer.from("2"), { forward: true });
  console.log(result); // 2, 4, 6
}
await Promise.all(nodes.map((node) => node.close()));
