// Tests which addresses the transport dials after a broker has advertised another one.

import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { plainCodec } from "@quorate/conformance";
import type { TransportEvent } from "@quorate/contracts";
import { eventually } from "@quorate/testkit/eventually";
import { expect, onTestFinished, test } from "vitest";
import { nats } from "../src/index.ts";
import { resolveToLoopback } from "./host-names.ts";

async function listen(onSocket: (socket: Socket) => void) {
  const listener = { address: "", connections: 0 };
  const server = createServer((socket) => {
    listener.connections += 1;
    onSocket(socket.on("error", () => {}));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  listener.address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return listener;
}

test.each([
  { host: "127.0.0.1", options: {}, isDialled: false },
  { host: "127.0.0.1", options: { discoversServers: true }, isDialled: true },
  { host: "broker.test", options: { discoversServers: true }, isDialled: false, incidents: 1 },
  { host: "broker.test", options: { discoversServers: true, insecure: true }, isDialled: true },
])(
  "with $options, an advertised address on $host is dialled: $isDialled",
  async ({ host, options, isDialled, incidents = 0 }) => {
    resolveToLoopback();
    const advertised = await listen((socket) => socket.destroy());
    const address = advertised.address.replace("127.0.0.1", host);
    // This broker completes the handshake, and hangs up as soon as the transport subscribes.
    const broker = await listen((socket) => {
      const info = { max_payload: 2 ** 20, headers: true, connect_urls: [address] };
      socket.write(`INFO ${JSON.stringify({ ...info, version: "2.10.0", proto: 1 })}\r\n`);
      socket.on("data", (bytes) => {
        if (bytes.includes("SUB ")) socket.destroy();
        else if (bytes.includes("PING")) socket.write("PONG\r\n");
      });
    });
    const quick = { reconnect: { minMs: 1, maxMs: 1 }, timeouts: { startMs: 1, closeMs: 1 } };
    const transport = nats({ servers: broker.address, codec: plainCodec(), ...quick, ...options });
    onTestFinished(() => transport.close());
    const identity = { clusterName: "c", nodeId: "a", incarnation: "i" };
    const events: TransportEvent[] = [];
    const onEvent = (event: TransportEvent) => void events.push(event);
    await transport.start({ identity, hasNamedMembers: true, onMessage() {}, onEvent });

    await eventually(() => expect(broker.connections).toBeGreaterThan(5));

    expect(advertised.connections > 0).toBe(isDialled);
    expect(events.filter(({ type }) => type === "incident")).toHaveLength(incidents);
  },
);
