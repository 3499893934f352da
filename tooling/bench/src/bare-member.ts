// A Raft node with files and TCP whose state machine does nothing: `bare-member SETTINGS_AS_JSON`.
// Its latency is the lower bound for a write of the database.
import { msgpackCodec } from "@quorate/codec-msgpack";
import { RaftNode } from "@quorate/node";
import { files } from "@quorate/storage-file";
import { tcpTransport } from "@quorate/transport-tcp";
import { serveActions } from "./control-port.ts";
import { closedLoop } from "./load.ts";
import type { Settings } from "./sqlite-member.ts";

export type Actions = typeof actions;

const command = new Uint8Array(200);
const { id, members, controlPort }: Settings = JSON.parse(process.argv[2] ?? "");
const addressOf = (address = "") => ({ host: "127.0.0.1", port: Number(address.split(":")[1]) });
const others = Object.keys(members).filter((each) => each !== id);

const node = await RaftNode.start({
  clusterName: "bench",
  nodeId: id,
  configuration: { voters: Object.keys(members), learners: [] },
  ...files(id),
  transport: tcpTransport({
    codec: msgpackCodec(),
    listen: addressOf(members[id]),
    peers: Object.fromEntries(others.map((peer) => [peer, addressOf(members[peer])])),
  }),
  stateMachine: {
    apply: (batch) => batch.map(() => undefined),
    query: () => undefined,
    snapshot: () => new Uint8Array(1),
    restore: () => {},
  },
});

const actions = {
  status() {
    const { role, term } = node.currentStatus();
    return { isLeader: role === "leader", term };
  },

  load: ({ inFlight, forMs }: { inFlight: number; forMs: number }) =>
    closedLoop(() => node.propose(command), inFlight, forMs),
};

serveActions(actions, controlPort);
