// The service over each transport, in a network that loses, duplicates, delays and reorders
// messages and cuts the leader off. Every acknowledged increment must take effect exactly once.

import { connect } from "@quorate/client";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { systemClock, type Transport } from "@quorate/contracts";
import { faultyNetwork, memoryNetwork } from "@quorate/memory";
import { MemoryCluster, type SampleState } from "@quorate/server/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { type TcpTransport, tcpTransport } from "@quorate/transport-tcp";
import { expect, onTestFinished, test } from "vitest";

type MakeTransport = (id: string) => Transport;

function overMemory(): Promise<MakeTransport> {
  const network = memoryNetwork();
  return Promise.resolve((id) => network.transport(id));
}

function overTcp(): Promise<MakeTransport> {
  const running = new Map<string, TcpTransport>();
  return Promise.resolve((id) => {
    const peers = (peer: string) => running.get(peer)?.address;
    const transport = tcpTransport({
      listen: { host: "127.0.0.1", port: 0 },
      peers,
      codec: msgpackCodec(),
    });
    running.set(id, transport);
    return transport;
  });
}

async function overNats(): Promise<MakeTransport> {
  const broker = await NatsServer.start();
  onTestFinished(() => broker.close());
  return () => nats({ servers: broker.url, codec: msgpackCodec() });
}

test.each([
  ["memory", overMemory],
  ["TCP", overTcp],
  ["NATS", overNats],
])("over %s, a bad network costs no acknowledged write and repeats none", async (_name, open) => {
  const faults = faultyNetwork({ clock: systemClock });
  const makeTransport = await open();
  await using cluster = await MemoryCluster.start(3, {}, (id) => faults.wrap(makeTransport(id)));
  const endpoints = cluster.ids.map((id) => `http://${id}.test`);
  const fetch = (url: string, init: RequestInit) => cluster.fetch(url, init);
  await using client = connect<SampleState>({ endpoints, fetch, timeoutMs: 30_000 });
  const add = () => client.call.counters.add({ name: "hits", by: 1 });
  await add();
  faults.set({}, { drop: 0.1, duplicate: 0.1, delayMs: [0, 10], reorder: 0.1 });
  await Promise.all(Array.from({ length: 50 }, () => add()));
  const first = await cluster.leader();
  faults.partition(
    [first],
    cluster.ids.filter((id) => id !== first),
  );
  await Promise.all(Array.from({ length: 20 }, () => add()));
  // Few messages carry many writes, so some random faults happen only with later heartbeats.
  await eventually("every kind of fault has happened", async () => {
    const { dropped, duplicated, delayed, reordered, cut } = faults.counts;
    return Math.min(dropped, duplicated, delayed, reordered, cut) > 0 ? true : undefined;
  });
  faults.heal();
  expect(await client.read.counters.get("hits")).toBe(71);
  await eventually("all nodes have the same state", async () => {
    const replies = await Promise.all(
      cluster.ids.map((id) => cluster.request(id, "GET", "/v1/status")),
    );
    const hashes = new Set(
      replies.map((reply) => JSON.stringify([reply.json["lastApplied"], reply.json["stateHash"]])),
    );
    return hashes.size === 1 ? true : undefined;
  });
  const { dropped, duplicated, delayed, reordered, cut } = faults.counts;
  expect(Math.min(dropped, duplicated, delayed, reordered, cut)).toBeGreaterThan(0);
  expect(cluster.defects).toEqual([]);
});
