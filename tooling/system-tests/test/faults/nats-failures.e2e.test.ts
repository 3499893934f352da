// Every kind of node stops with a clear error if its NATS connection closes for good, or if it
// would merge with another group in the same process.

import { connect } from "@nats-io/transport-node";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { type NodeEvent, RaftNode } from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { locks, start } from "quorate";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { impatientNats } from "../../src/faults/impatient-nats.ts";

beforeEach(skipWithoutNatsServer);

const closed = { code: "QUORATE_BROKER_FAILED", details: { reason: "connectionClosed" } };
const merging = { code: "QUORATE_OPTIONS_INVALID", details: { option: "cluster" } };
const place = { id: "a", members: { a: {}, b: {}, c: {} } };
const state = { locks: locks.state };
const module = import.meta.resolve("../../src/faults/impatient-nats.ts");
const stateMachine = {
  apply: () => [],
  query() {},
  snapshot: () => new Uint8Array(),
  async restore() {},
};

type Options = { readonly cluster?: string; readonly onEvent: (event: NodeEvent) => void };
type Node = { ready(): Promise<void>; close(): Promise<void> };
type Start = (servers: string, options: Options) => Promise<Node>;

const startRaftNode: Start = async (servers, options) => {
  const transport = await impatientNats({ servers });
  const storage = files(temporaryDirectory());
  return RaftNode.start({ ...place, ...options, stateMachine, storage, transport });
};

const startService: Start = async (servers, options) => {
  const transport = await impatientNats({ servers });
  const data = temporaryDirectory();
  return start({ ...place, ...options, state, data, transport, closeTimeoutMs: 0 });
};

const startInWorker: Start = (servers, options) => {
  const transport = { module, export: "impatientNats", options: { servers }, usesBroker: true };
  const data = temporaryDirectory();
  return start({ ...place, ...options, state, data, transport, closeTimeoutMs: 0, worker: true });
};

async function closingLater(starting: Promise<Node>): Promise<Node> {
  const node = await starting;
  onTestFinished(() => node.close());
  return node;
}

describe.each([
  ["RaftNode", startRaftNode],
  ["start", startService],
  ["start with a worker", startInWorker],
])("%s", (_name, startOn) => {
  test("stops and says why when the NATS client gives up", async () => {
    await using broker = await NatsServer.start();
    const events: NodeEvent[] = [];
    const node = await closingLater(startOn(broker.url, { onEvent: (e) => events.push(e) }));
    const expected = { ...closed, hint: expect.stringContaining("maxReconnectAttempts") };
    await Promise.all([expect(node.ready()).rejects.toMatchObject(expected), broker.kill()]);
    expect(events.filter(({ type }) => type === "failed")).toMatchObject([expected]);
  });

  test("refuses a second group until it has its own name", async () => {
    await using broker = await NatsServer.start();
    const events: NodeEvent[] = [];
    await closingLater(startOn(broker.url, { onEvent: (event) => events.push(event) }));
    // On a busy host, the first node's thread may only respond after the second has started.
    const second = closingLater(startOn(broker.url, { onEvent() {} }));
    await expect(second.then((node) => node.ready())).rejects.toMatchObject(merging);
    await closingLater(startOn(broker.url, { cluster: "stock", onEvent() {} }));
    expect(events.filter(({ type }) => type === "failed")).toEqual([]);
  });
});

test("closing the node and then its connection is quiet, but the connection can't be reused", async () => {
  await using broker = await NatsServer.start();
  const connection = await connect({ servers: broker.url });
  const events: NodeEvent[] = [];
  const startOne = () =>
    start({
      id: "a",
      members: { a: {} },
      state,
      data: temporaryDirectory(),
      transport: nats({ connection, codec: msgpackCodec() }),
      onEvent: (event) => events.push(event),
    });
  const node = await closingLater(startOne());
  await node.ready();
  await node.close();
  await connection.drain();
  await expect(startOne()).rejects.toMatchObject(closed);
  expect(events.filter((event) => "code" in event)).toEqual([]);
});
