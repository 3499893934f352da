// Initial members that all lost their disks, while members that were added later still have the data.
import type { Transport, TransportReceiver } from "@quorate/contracts";
import { memoryDisk } from "@quorate/memory";
import { afterEach, expect, test } from "vitest";
import type { NodeEvent } from "../src/index.ts";
import { TestCluster } from "./support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

/** Starts a node, and returns its events and a function that makes its transport refuse n4, which is in `term`. */
async function startRefusing(id: string) {
  const transport = cluster.network.transport(id);
  const events: NodeEvent[] = [];
  let receiver: TransportReceiver | undefined;
  const observed: Transport = {
    maxMessageBytes: transport.maxMessageBytes,
    start: (given) => {
      receiver = given;
      return transport.start(given);
    },
    setPeers: (peers) => transport.setPeers(peers),
    send: (message) => transport.send(message),
    close: () => transport.close(),
  };
  await cluster.start(id, { transport: observed, onEvent: (event) => events.push(event) });
  const refuse = (term: number) => {
    const failure = { code: "QUORATE_PEER_UNKNOWN", detail: "n4 is not among the peers", term };
    receiver?.onEvent({ type: "peerRefused", peer: "n4", from: "memory", ...failure });
  };
  return { events, refuse };
}

const warning = {
  type: "nodeWarning",
  code: "QUORATE_CLUSTER_EXISTS",
  hint: expect.stringContaining("joins: true"),
};

test("one empty server that is contacted by a member of an existing cluster prevents a new one", async () => {
  cluster = new TestCluster(3);
  const { events, refuse } = await startRefusing("n1");
  refuse(7);
  refuse(7);
  await cluster.start("n2");
  await cluster.start("n3");
  await cluster.clock.run(5_000);
  for (const id of cluster.ids)
    expect(cluster.node(id).currentStatus()).toMatchObject({ lastIndex: 0 });
  expect(events.filter(({ type }) => type === "nodeWarning")).toEqual([
    expect.objectContaining(warning),
  ]);
  expect(cluster.node("n1").explain()).toContain("n4 is a member of an existing cluster");
});

test("a server that waits to be added does not prevent a new cluster", async () => {
  cluster = new TestCluster(3);
  const { refuse } = await startRefusing("n1");
  refuse(0);
  await cluster.start("n2");
  await cluster.start("n3");
  expect(cluster.ids).toContain(await cluster.elect());
});

test("the leader of a new cluster with data warns if a member of an existing one contacts it too late", async () => {
  cluster = new TestCluster(3);
  const servers = new Map<string, Awaited<ReturnType<typeof startRefusing>>>();
  for (const id of cluster.ids) servers.set(id, await startRefusing(id));
  const leaderId = await cluster.elect();
  const written = cluster.node(leaderId).propose(new Uint8Array(1));
  await cluster.clock.run(1_000);
  await written;
  for (const { refuse } of servers.values()) refuse(7);
  const warned = cluster.ids.filter((id) =>
    servers.get(id)?.events.some(({ type }) => type === "nodeWarning"),
  );
  expect(warned).toEqual([leaderId]);
  expect(servers.get(leaderId)?.events).toContainEqual(expect.objectContaining(warning));
});

test("a new cluster that has no data yet is given up when a member of an existing one contacts its servers", async () => {
  cluster = new TestCluster(3);
  const servers = await Promise.all(cluster.ids.map((id) => startRefusing(id)));
  await cluster.elect();
  for (const { refuse } of servers) refuse(7);
  await cluster.clock.run(5_000);
  for (const { events } of servers) expect(events).toContainEqual(expect.objectContaining(warning));
  for (const id of cluster.ids) expect(cluster.node(id).currentStatus().leaderId).toBeUndefined();
});

test("a wiped server that must not form a cluster follows a leader that has the data", async () => {
  cluster = await TestCluster.started(3);
  await cluster.elect();
  await cluster.node("n1").close();
  cluster.disks.set("n1", memoryDisk());
  const { refuse } = await startRefusing("n1");
  refuse(7);
  await cluster.clock.run(5_000);
  expect(cluster.node("n1").currentStatus().lastIndex).toBeGreaterThan(0);
  expect(cluster.node("n1").currentStatus().configuration.voters).toContain("n1");
});
