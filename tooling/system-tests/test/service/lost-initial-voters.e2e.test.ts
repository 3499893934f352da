// All initial members lose their disks, while a member that was added later still has the data.
// Real TCP connections.

import { msgpackCodec } from "@quorate/codec-msgpack";
import { MemoryCluster } from "@quorate/server/fixtures";
import { eventually } from "@quorate/testkit/eventually";
import { type TcpTransport, tcpTransport } from "@quorate/transport-tcp";
import { expect, test } from "vitest";

const rejection = /can't bootstrap a cluster: node \W+n4\W+ has data from cluster/;

test("initial members that lost their disks do not bootstrap a second cluster while a later member reports its data", async () => {
  const running = new Map<string, TcpTransport>();
  await using cluster = await MemoryCluster.start(3, {}, (id) => {
    const transport = tcpTransport({
      listen: { host: "127.0.0.1", port: 0 },
      peers: (peer) => running.get(peer)?.address,
      codec: msgpackCodec(),
    });
    running.set(id, transport);
    return transport;
  });
  await cluster.startNewNode("n4");
  const body = { id: "n4", http: "http://n4.test" };
  await cluster.request(await cluster.leader(), "POST", "/v1/cluster/members", { body });
  await eventually("n4 is a member", () =>
    cluster.serverEventsOf("n4").find(({ type }) => type === "joined"),
  );

  const initialVoters = ["n1", "n2", "n3"];
  for (const id of initialVoters) await cluster.stopNode(id);
  // One after the other. Initial voters that start at once may bootstrap a cluster before n4 has
  // connected to any of them again: only `bootstrapUntil` prevents that.
  for (const id of initialVoters) {
    await cluster.wipeNode(id);
    await eventually(`${id} does not bootstrap a cluster`, async () => {
      const { json } = await cluster.request(id, "GET", "/readyz");
      return rejection.test(JSON.stringify(json["reasons"])) ? true : undefined;
    });
  }
  const { json } = await cluster.request("n1", "GET", "/v1/status");
  expect(json).toMatchObject({ diagnosis: expect.stringMatching(rejection) });
});
