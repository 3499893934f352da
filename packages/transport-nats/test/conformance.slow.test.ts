// Runs the conformance suite for transports over a real broker, with own and shared connections.

import { connect, type NatsConnection } from "@nats-io/transport-node";
import { transportConformance, type TransportNetwork } from "@quorate/conformance";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, describe, test } from "vitest";
import { nats } from "../src/index.ts";
import { NatsServer } from "../src/test-server.ts";

beforeEach(skipWithoutNatsServer);

let broker: NatsServer | undefined;

async function sendNoise({ nodeId }: { nodeId: string }, bytes: Uint8Array): Promise<void> {
  const stranger = await connect({ servers: broker?.url ?? "" });
  stranger.publish(`raft.c-1.${nodeId}.n1`, bytes);
  await stranger.drain();
}

const hasNoPeerLinks = "all messages pass through the broker";

const openHandles = () =>
  process.getActiveResourcesInfo().filter((kind) => kind.startsWith("TCP")).length;

transportConformance(
  { describe, test },
  {
    name: "transport-nats",
    newNetwork: async () => {
      const server = await NatsServer.start();
      broker = server;
      return {
        transport: (_nodeId, { codec }) => nats({ servers: server.url, codec }),
        close: () => server.close(),
      };
    },
    hasNoPeerLinks,
    usesBroker: true,
    sendNoise,
    openHandles,
  },
);

/** Servers of one process that share a connection, which outlives them. */
async function sharedConnection(): Promise<TransportNetwork> {
  const server = await NatsServer.start();
  broker = server;
  const connection: NatsConnection = await connect({
    servers: server.url,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 50,
  });
  return {
    transport: (_nodeId, { codec }) => nats({ connection, codec }),
    close: async () => {
      await connection.close();
      await server.close();
    },
  };
}

transportConformance(
  { describe, test },
  {
    name: "transport-nats with a given connection",
    newNetwork: sharedConnection,
    hasNoPeerLinks,
    usesBroker: true,
    sendNoise,
    openHandles,
  },
);
