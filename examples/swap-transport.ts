// Swap the transport: the same cluster runs in memory, over TCP and over NATS. Only the line that
// creates the transport changes.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { nats } from "@quorate/transport-nats";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { tcp } from "@quorate/transport-tcp";
import { start } from "quorate";
import { freeAddresses } from "./free-addresses.ts";
import { shop } from "./shop.ts";

const network = memoryNetwork();
const broker = await NatsServer.start(); // in production, use your existing NATS server
const transports = {
  "in memory": (id: string) => network.transport(id),
  "over TCP": () => tcp({ codec: msgpackCodec() }),
  "over NATS": () => nats({ servers: broker.url, codec: msgpackCodec() }),
};

for (const [name, transportOf] of Object.entries(transports)) {
  const [a, b, c] = await freeAddresses(3); // only used by TCP
  const cluster = { members: { a, b, c }, state: shop };
  const startOne = (id: string) =>
    start({ ...cluster, id, storage: memoryLogStorage(), transport: transportOf(id) });
  const nodes = await Promise.all([startOne("a"), startOne("b"), startOne("c")]);
  await nodes[0].ready();
  console.log(`${name}: ${await nodes[0].call.counters.add({ name: "hits", by: 1 })}`);
  await Promise.all(nodes.map((node) => node.close()));
}
await broker.close();
