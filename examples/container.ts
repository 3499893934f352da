// One node of a three-node cluster that runs in containers. The data directory doesn't have to
// survive restarts, because an empty node catches up from the other two.
//
// Environment variables:
// - ID: this node's ID.
// - MEMBERS: a JSON object listing all nodes, {"id": "host:port", …}.
// - DATA: the data directory.
// - TLS: the directory that contains the certificates. Required unless all addresses are loopback
//   addresses.
// - QUORATE_BOOTSTRAP_UNTIL: empty nodes can only bootstrap a cluster during the 24 hours before
//   this time. Required unless all addresses are loopback addresses.

import { rmSync, writeFileSync } from "node:fs";
import { msgpackCodec } from "@quorate/codec-msgpack";
import { locks } from "@quorate/locks";
import { tcp } from "@quorate/transport-tcp";
import { start } from "quorate";
import { counters } from "./shop.ts";

const { ID: id = "", MEMBERS = "{}", DATA = "data", TLS } = process.env;
const members = JSON.parse(MEMBERS) as Record<string, string>; // validated by start()
const tls = { ca: `${TLS}/ca.pem`, cert: `${TLS}/${id}.pem`, key: `${TLS}/${id}-key.pem` };
// Listen on all interfaces, because a new container's DNS name may not resolve yet.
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

// The `ready` file tells the rolling deployment that it can stop the next node. Don't write it
// until this node is voting again, or the cluster would lose quorum.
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
