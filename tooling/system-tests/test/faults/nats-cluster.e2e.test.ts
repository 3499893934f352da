// Three nodes keep accepting writes while the three brokers of their NATS cluster are restarted.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { RaftNode } from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { eventually } from "@quorate/testkit/eventually";
import { findFreePorts } from "@quorate/testkit/ports";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { beforeEach, expect, onTestFinished, test } from "vitest";

beforeEach(skipWithoutNatsServer);

const members = { a: {}, b: {}, c: {} };

async function startBrokers(): Promise<readonly NatsServer[]> {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const routes = JSON.stringify(addresses.map((address) => `nats://${address}`));
  const brokers: NatsServer[] = [];
  for (const address of addresses) {
    const config = `cluster { name: brokers, listen: "${address}", routes: ${routes} }`;
    const broker = await NatsServer.start({ config });
    onTestFinished(() => broker.close());
    brokers.push(broker);
  }
  return brokers;
}

async function startNode(id: string, servers: readonly string[]) {
  const applied = new Set<string>();
  const node = await RaftNode.start({
    id,
    members,
    bootstrapUntil: new Date(Date.now() + 3_600_000).toISOString(),
    storage: files(temporaryDirectory()),
    transport: nats({ servers, codec: msgpackCodec() }),
    stateMachine: {
      apply: (entries) =>
        entries.map(({ data }) => {
          applied.add(new TextDecoder().decode(data));
          return new Uint8Array();
        }),
      query: () => new Uint8Array(),
      snapshot: () => new Uint8Array(),
      async restore() {},
    },
  });
  onTestFinished(() => node.close());
  return { id, node, applied };
}

test.for([{ downAtStart: 0 }, { downAtStart: 1 }, { downAtStart: 2 }])(
  "writes continue through a rolling restart of the brokers, with $downAtStart down at the start",
  { timeout: 300_000 },
  async ({ downAtStart }) => {
    const brokers = await startBrokers();
    const servers = brokers.map(({ url }) => url);
    const late = brokers.slice(0, downAtStart);
    await Promise.all(late.map((broker) => broker.kill()));
    const nodes = await Promise.all(Object.keys(members).map((id) => startNode(id, servers)));
    const acknowledged: string[] = [];
    const writeOnEveryNode = async () => {
      for (const { id, node } of nodes) {
        const command = `${id} ${acknowledged.length}`;
        // Repeating a command is harmless, because the state machine is a set.
        await eventually(() => node.propose(new TextEncoder().encode(command), { forward: true }));
        acknowledged.push(command);
      }
    };
    await writeOnEveryNode();
    await Promise.all(late.map((broker) => broker.restart()));

    for (const broker of brokers) {
      await broker.kill("SIGTERM");
      await writeOnEveryNode();
      await broker.restart();
      await writeOnEveryNode();
    }
    // Leave only the first broker, so that no node can get by without it.
    await Promise.all(brokers.slice(1).map((broker) => broker.kill()));
    await writeOnEveryNode();

    for (const { applied } of nodes) {
      await eventually(() => expect(applied).toEqual(new Set(acknowledged)));
    }
  },
);
