// The transport only dials the brokers that are listed in `servers`.

import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { plainCodec } from "@quorate/conformance";
import { eventually } from "@quorate/testkit/eventually";
import { expect, onTestFinished, test } from "vitest";
import { nats } from "../src/index.ts";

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

test("`discoversServers` is refused", () => {
  const options = { servers: "127.0.0.1", discoversServers: true };
  expect(() => nats(options)).toThrow("discoversServers");
});

test("an address that a broker advertises isn't dialled", async () => {
  const advertised = await listen((socket) => socket.destroy());
  // This broker completes the handshake, and hangs up as soon as the transport subscribes.
  const broker = await listen((socket) => {
    const info = { max_payload: 2 ** 20, headers: true, connect_urls: [advertised.address] };
    socket.write(`INFO ${JSON.stringify({ ...info, version: "2.10.0", proto: 1 })}\r\n`);
    socket.on("data", (bytes) => {
      if (bytes.includes("SUB ")) socket.destroy();
      else if (bytes.includes("PING")) socket.write("PONG\r\n");
    });
  });
  const quick = { reconnect: { minMs: 1, maxMs: 1 }, timeouts: { startMs: 1, closeMs: 1 } };
  const transport = nats({ servers: broker.address, codec: plainCodec(), ...quick });
  onTestFinished(() => transport.close());
  const identity = { clusterName: "c", nodeId: "a", incarnation: "i" };
  await transport.start({ identity, hasNamedMembers: true, onMessage() {}, onEvent() {} });

  await eventually(() => expect(broker.connections).toBeGreaterThan(5));

  expect(advertised.connections).toBe(0);
});
