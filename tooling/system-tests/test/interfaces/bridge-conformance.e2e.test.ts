// Runs the conformance suite for transports on a bridge between TCP and NATS, in both directions.

import { once } from "node:events";
import { connect } from "node:net";
import { transportConformance, type TransportNetwork } from "@quorate/conformance";
import { bridgeTransports } from "@quorate/raft";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { tcp } from "@quorate/transport-tcp";
import { beforeEach, describe, test } from "vitest";

beforeEach(skipWithoutNatsServer);

let broker: NatsServer | undefined;

async function newNetwork(sendOn: "old" | "new") {
  const server = await NatsServer.start();
  broker = server;
  const backoff = { minMs: 1, maxMs: 20 };
  return {
    transport: (_nodeId, { address, codec }) =>
      bridgeTransports({
        old: tcp({ codec, backoff }),
        new: nats({ servers: server.url, codec }),
        sendOn,
      })(address),
    close: () => server.close(),
  } satisfies TransportNetwork;
}

async function sendNoise({ nodeId }: { nodeId: string }, bytes: Uint8Array): Promise<void> {
  const socket = connect(Number(new URL(broker?.url ?? "").port), "127.0.0.1").resume();
  socket.write(`CONNECT {"verbose":false}\r\nPUB raft.c-1.${nodeId}.n1 ${bytes.length}\r\n`);
  socket.write(bytes);
  await once(socket.end("\r\n"), "close");
}

transportConformance(
  { describe, test },
  { name: "a bridge that sends on TCP", newNetwork: () => newNetwork("old"), hasDiscovery: true },
);

transportConformance(
  { describe, test },
  {
    name: "a bridge that sends on NATS",
    newNetwork: () => newNetwork("new"),
    hasNoPeerLinks: "all messages pass through the broker",
    usesBroker: true,
    sendNoise,
  },
);
