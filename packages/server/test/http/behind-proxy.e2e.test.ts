// Nodes with plain HTTP, and a proxy that ends TLS in front of a follower. The client knows only
// the address of the proxy.

import { once } from "node:events";
import { type AddressInfo, connect as connectSocket, createServer, type Server } from "node:net";
import { pipeline } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import { connect } from "@quorate/client";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { Authority } from "@quorate/testkit/certificates";
import { expect, onTestFinished, test, vi } from "vitest";
import { startSample } from "../support/sample-service.ts";
import type { SampleState } from "../support/sample-state.ts";

const ids = ["n1", "n2", "n3"];

/** Passes the connections of `server` on to a port. Returns its own address. */
async function forward(server: Server, event: string, port: () => number): Promise<string> {
  server.on(event, (socket) =>
    pipeline(socket, connectSocket(port(), "127.0.0.1"), socket, () => {}),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

async function startNodes() {
  const ports = new Map<string, number>();
  const members: Record<string, { peer: string; http: string }> = {};
  // The addresses of the members are needed before their nodes have ports.
  for (const id of ids) {
    const address = await forward(createServer(), "connection", () => ports.get(id) ?? 0);
    members[id] = { peer: id, http: `http://${address}` };
  }
  const network = memoryNetwork();
  const start = async (id: string) => {
    const parts = { storage: memoryLogStorage(), transport: network.transport(id) };
    const raft = { electionTimeoutMs: [5000, 6000] } as const;
    const service = await startSample({
      cluster: "shop",
      id,
      members,
      ...parts,
      raft,
      http: 0,
      onEvent: () => {},
    });
    onTestFinished(() => service.close());
    ports.set(id, Number(new URL(service.url ?? "").port));
    await service.node.ready();
    return { node: service.node, port: ports.get(id) ?? 0 };
  };
  return Promise.all(ids.map(start));
}

test("a client of an https:// endpoint goes through the follower if the leader only has plain HTTP", async () => {
  // Making certificates blocks the event loop. Running nodes could elect another leader meanwhile.
  const authority = new Authority();
  const proxy = createTlsServer(authority.issue({ name: "proxy", ips: ["127.0.0.1"] }));
  const nodes = await startNodes();
  const follower = nodes.find(({ node }) => node.raft.currentStatus().role === "follower");
  const endpoints = [
    `https://${await forward(proxy, "secureConnection", () => follower?.port ?? 0)}`,
  ];
  await using client = connect<SampleState>({ endpoints, tls: { ca: authority.pem } });
  expect(await client.read.registers.get("secret", { forward: true })).toBeUndefined();

  const others = nodes.filter((each) => each !== follower);
  const direct = others.map(({ node }) => vi.spyOn(node, "runRequest"));
  await client.call.registers.set({ key: "secret", value: "card number" });
  expect(direct.flatMap(({ mock }) => mock.calls)).toEqual([]);
  expect(await follower?.node.read.registers.get("secret")).toBe("card number");
});
