// Replicate a state to three members over TCP, each with its own directory. Here all run in one
// process. In production, each server starts one member, and `members` contains the addresses of
// the servers.

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { startNode } from "@quorate/node";
import { files } from "@quorate/storage-file";
import { tcp } from "@quorate/transport-tcp";
import { freeAddresses } from "./free-addresses.ts";
import { shop } from "./shop.ts";

const [a, b, c] = await freeAddresses(3);
const members = { a, b, c };
const directory = await mkdtemp(join(tmpdir(), "replicated-state-"));

const start = (id: string) =>
  startNode({
    cluster: "shop",
    id,
    members,
    state: shop,
    ...files(join(directory, id)),
    transport: tcp({ codec: msgpackCodec() }),
  });

const nodes = await Promise.all(Object.keys(members).map(start));
for (const node of nodes) {
  await node.ready();
  const hits = await node.call.counters.add({ name: "hits", by: 1 });
  console.log(`${node.raft.currentStatus().id} made it ${hits}`);
}

// Stop the leader. The other members elect a new leader, and calls continue.
const leader = nodes.find((node) => node.raft.currentStatus().role === "leader");
await leader?.close();
const [survivor] = nodes.filter((node) => node !== leader);
const last = await survivor?.call.counters.add({ name: "hits", by: 1 });
console.log(`without the leader: ${last}, and read: ${await survivor?.read.counters.get("hits")}`);

await Promise.all(nodes.map((node) => node.close()));
await rm(directory, { recursive: true });
