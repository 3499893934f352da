// An embedded node is removed from its cluster while it is down. The nodes use real TCP
// connections.

import { msgpackCodec } from "@quorate/codec-msgpack";
import type { PeerDirectory } from "@quorate/contracts";
import { memoryDisk, memoryLogStorage } from "@quorate/memory";
import { RaftNode } from "@quorate/raft";
import { eventually } from "@quorate/testkit/eventually";
import { type TcpTransport, tcpTransport } from "@quorate/transport-tcp";
import { expect, test } from "vitest";

const ids = ["n1", "n2", "n3"];

type EmbeddedNode = RaftNode<unknown, undefined, undefined>;

class Nodes implements AsyncDisposable {
  /** The peers of each node. */
  readonly peers = new Map<string, PeerDirectory>();
  readonly #transports = new Map<string, TcpTransport>();
  readonly #disks = new Map(ids.map((id) => [id, memoryDisk()]));
  readonly #running = new Map<string, EmbeddedNode>();

  async start(id: string): Promise<EmbeddedNode> {
    const transport = tcpTransport({
      listen: { host: "127.0.0.1", port: 0 },
      peers: (peer) => this.#transports.get(peer)?.address,
      codec: msgpackCodec(),
    });
    this.#transports.set(id, transport);
    const setPeers = transport.setPeers.bind(transport);
    transport.setPeers = (peers) => {
      this.peers.set(id, peers);
      setPeers(peers);
    };
    const node = await RaftNode.start({
      cluster: "embedded",
      id,
      members: Object.fromEntries(ids.map((member) => [member, {}])),
      storage: memoryLogStorage(this.#disks.get(id)),
      transport,
      stateMachine: {
        apply: (batch) => batch.map(() => undefined),
        query: () => undefined,
        snapshot: () => new Uint8Array(0),
        restore: async () => {},
      },
      onEvent: () => {},
    });
    this.#running.set(id, node);
    return node;
  }

  /** The node that leads and has committed an entry of its term. */
  leader(): Promise<EmbeddedNode> {
    return eventually("a leader", () =>
      [...this.#running.values()].find((node) => {
        const { role, state, commitIndex, lastIndex } = node.currentStatus();
        return role === "leader" && state === "running" && commitIndex === lastIndex;
      }),
    );
  }

  async stop(id: string): Promise<void> {
    await this.#running.get(id)?.close();
    this.#running.delete(id);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running.values()].map((node) => node.close()));
  }
}

test("a node that is removed while it is down learns of it, and follows when it is added again", async () => {
  await using nodes = new Nodes();
  const stored = new Map(
    await Promise.all(ids.map(async (id) => [id, await nodes.start(id)] as const)),
  );
  const before = await nodes.leader();
  const removed = ids.find((id) => id !== before.currentStatus().id) ?? "";
  await eventually(
    "it has the first entry",
    () => stored.get(removed)?.currentStatus().lastIndex || undefined,
  );
  await nodes.stop(removed);
  const leader = await nodes.leader();
  await leader.changeMembership([{ type: "remove", id: removed }]);
  const others = ids.filter((id) => id !== removed);
  await eventually(
    "the others have forgotten it",
    () => others.every((id) => !nodes.peers.get(id)?.has(removed)) || undefined,
  );

  const node = await nodes.start(removed);
  await eventually(
    "it knows that it was removed",
    () => node.currentStatus().isRemoved || undefined,
  );
  expect(node.explain()).toContain(`"${removed}" was removed from the cluster`);

  await (await nodes.leader()).changeMembership([{ type: "addLearner", id: removed }]);
  await eventually("it follows again", () => node.currentStatus().leaderId);
  await eventually("it is a member again", () => !node.currentStatus().isRemoved || undefined);
});
