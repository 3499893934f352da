// The leader's network starts dropping large packets, as it does when a VPN has the wrong MTU. Its
// heartbeats still get through, but any other connection hangs at its first large write.

import { once } from "node:events";
import { connect, createServer } from "node:net";
import { ask, prepareCluster } from "@quorate/demo/fixtures";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { expect, onTestFinished, test } from "vitest";

const MTU_BYTES = 1400;

/** Starts a proxy in front of a peer address, and returns its own address. */
async function proxy(target: string, isFaulty: (hello: string) => boolean): Promise<string> {
  const server = createServer({ noDelay: true }, (caller) => {
    const { hostname, port } = new URL(`tcp://${target}`);
    const callee = connect({ host: hostname, port: Number(port), noDelay: true });
    let hello: string | undefined;
    let isHung = false;
    caller.on("data", (chunk: Buffer) => {
      // The first frame names both ends of the connection.
      hello ??= chunk.toString();
      isHung ||= chunk.length > MTU_BYTES && isFaulty(hello);
      if (!isHung) callee.write(chunk);
    });
    callee.pipe(caller);
    caller.on("error", () => {}).on("close", () => callee.destroy());
    callee.on("error", () => {}).on("close", () => caller.destroy());
  });
  onTestFinished(() => void server.close());
  const [port] = await findFreePorts(1);
  await once(server.listen(port, "127.0.0.1"), "listening");
  return `127.0.0.1:${port}`;
}

test("writes through the followers resume after the leader starts losing large packets", async () => {
  const { cluster, observer } = await prepareCluster();
  let faultyId: string | undefined;
  const isFaulty = (hello: string) => faultyId !== undefined && hello.includes(`"${faultyId}"`);
  const members: Record<string, object> = {};
  for (const { id, peer, url, clientUrl } of cluster.members) {
    const addresses = { http: new URL(url).host, client: new URL(clientUrl).host };
    members[id] = { ...addresses, peer: await proxy(peer, isFaulty) };
  }
  // With these long timeouts, a busy host won't replace the leader by accident.
  const raft = { electionTimeoutMs: [400, 800], heartbeatMs: 100 };
  for (const { id, peer } of cluster.members) {
    cluster.configure(id, { members, raft, listen: { peer } });
  }
  await cluster.startAll();
  await observer.settled(1);

  faultyId = (await observer.leader()).id;
  const followers = cluster.members.filter(({ id }) => id !== faultyId);
  const request = { method: "PUT", body: { value: "x".repeat(2 * MTU_BYTES) } };
  const writing = followers.map(({ id, url }) =>
    until({ what: `a large write through ${id}`, withinMs: 60_000 }, async () => {
      const { status } = await ask(url, "/v1/registers/large", request);
      return status < 300 ? true : undefined;
    }),
  );
  await Promise.all(writing);

  expect(cluster.process(faultyId)?.output).toContain("including its MTU");
}, 120_000);
