// One of three nodes that run in containers. Its directory may be empty at every
// start, because the other nodes send it their data.
//
// Environment variables:
// - ID: the id of this node.
// - MEMBERS: all nodes as JSON, {"id": "host:port", …}.
// - DATA: the data directory.
// - TLS: a directory of certificates. Required unless all addresses are loopback addresses.
// - QUORATE_BOOTSTRAP_UNTIL: empty nodes bootstrap a cluster only in the 24 hours before this time.
//   Required unless all addresses are loopback addresses.

import { rmSync, writeFileSync } from "node:fs";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { locks } from "@quorate/locks";
import { tcp } from "@quorate/transport-tcp";
import { start } from "quorate";
import { counters } from "./shop.ts";

const { ID: id = "", MEMBERS = "{}", DATA = "data", TLS } = process.env;
const members = JSON.parse(MEMBERS) as Record<string, string>; // start checks them
const tls = { ca: `${TLS}/ca.pem`, cert: `${TLS}/${id}.pem`, key: `${TLS}/${id}-key.pem` };
// The DNS name of a new container may not resolve yet, so the node listens on all addresses.
const listen = { host: "0.0.0.0", port: Number(members[id]?.split(":").at(-1)) };
const remote = TLS === undefined ? {} : { tls, listen };

rmSync(`${DATA}/ready`, { force: true });
const place = {
  id,
  members,
  data: `${DATA}/raft`,
  transport: tcp({ codec: msgpackCodec(), ...remote }),
};
const node = await start({ cluster: "app", state: { counters, locks: locks.state }, ...place });

// The file `ready` lets the deploy stop the next node. Write it only when this node votes
// again, or the cluster would lose its majority.
await node.ready();
const starts = await node.call.counters.add({ name: "starts", by: 1 }, { timeoutMs: 60_000 });
const stopping = new AbortController();
process.once("SIGTERM", () => stopping.abort());
writeFileSync(`${DATA}/ready`, "");
console.log(`${id} is ready: start ${starts}`);

for await (const { token } of locks(node).lead("worker", { signal: stopping.signal })) {
  console.log(id, "works", token);
}
await node.close();
