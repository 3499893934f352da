// A node reports that it is ready only if it has all entries that the leader has committed.

import type { Transport } from "@quorate/contracts";
import { memoryNetwork } from "@quorate/memory";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { MemoryCluster } from "../support/memory-cluster.ts";

type Message = Parameters<Transport["send"]>[0];

/** A cluster that loses messages, and one of its followers. */
async function startLossy(isLost: (message: Message) => boolean) {
  const network = memoryNetwork();
  const transportOf = (id: string): Transport => {
    const transport = network.transport(id);
    return {
      maxMessageBytes: transport.maxMessageBytes,
      start: (receiver) => transport.start(receiver),
      setPeers: (peers) => transport.setPeers(peers),
      close: () => transport.close(),
      send: (message) => {
        if (!isLost(message)) transport.send(message);
      },
    };
  };
  const cluster = await MemoryCluster.start(3, {}, transportOf);
  const leader = await cluster.leader();
  return { cluster, follower: cluster.ids.find((id) => id !== leader) ?? "" };
}

function becomesReady(cluster: MemoryCluster, id: string): Promise<true> {
  return eventually(`${id} is ready`, async () =>
    (await cluster.request(id, "GET", "/readyz")).status === 200 ? true : undefined,
  );
}

/** Waits until a node is not ready for a reason that contains `text`. */
function isUnready(cluster: MemoryCluster, id: string, text: string): Promise<true> {
  return eventually(`${id} reports: ${text}`, async () => {
    const { status, json } = await cluster.request(id, "GET", "/readyz");
    return status === 503 && String(json["reasons"]).includes(text) ? true : undefined;
  });
}

async function write(cluster: MemoryCluster, value: string): Promise<void> {
  await eventually("a write is acknowledged", async () => {
    const reply = await cluster.request(await cluster.leader(), "PUT", "/v1/registers/r", {
      body: { value },
    });
    return reply.status < 300 ? true : undefined;
  });
}

test("a follower that has heartbeats but not the latest entries is not ready", async () => {
  let behind = "";
  const { cluster, follower } = await startLossy(
    ({ type, to }) => type === "appendRequest" && to === behind,
  );
  await using _ = cluster;
  await becomesReady(cluster, follower);
  behind = follower;
  await write(cluster, "new");
  await isUnready(cluster, follower, "hasn't caught up with the leader");
  behind = "";
  expect(await becomesReady(cluster, follower)).toBe(true);
});

test("a node that receives a snapshot is not ready until it has installed it", async () => {
  let isStalled = true;
  const { cluster, follower } = await startLossy(
    (message) => isStalled && message.type === "snapshotRequest" && message.offsetBytes > 0,
  );
  await using _ = cluster;
  await cluster.stopNode(follower);
  await write(cluster, "x".repeat(600_000));
  for (const id of cluster.ids.filter((other) => other !== follower)) {
    await becomesReady(cluster, id);
    await cluster.request(id, "POST", "/v1/cluster/snapshot");
  }
  await cluster.startNode(follower);
  await isUnready(cluster, follower, "is installing a snapshot from the leader");
  const old = await cluster.request(follower, "GET", "/v1/registers/r?consistency=stale");
  expect(old.status).toBe(404);
  isStalled = false;
  await becomesReady(cluster, follower);
  const read = await cluster.request(follower, "GET", "/v1/registers/r?consistency=stale");
  expect(read.status).toBe(200);
});
