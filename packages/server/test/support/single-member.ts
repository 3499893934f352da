// A cluster of one member on the system's clock, for tests with real sockets.

import { memoryLogStorage, memoryNetwork, memorySnapshotStore } from "@quorate/memory";
import { startNode, type StateNode } from "@quorate/node";
import { shop, type Shop } from "./cluster.ts";

/** Starts a member that leads a cluster of its own. */
export async function singleMember(): Promise<StateNode<Shop>> {
  const node = await startNode({
    cluster: "counting",
    id: "a",
    members: { a: "a" },
    state: shop,
    storage: memoryLogStorage(),
    snapshots: { store: memorySnapshotStore() },
    transport: memoryNetwork().transport("a"),
    raft: { electionTimeoutMs: [20, 30], heartbeatMs: 5 },
    onEvent: () => {},
    onCommandFailed: () => {},
  });
  await node.ready();
  return node;
}
