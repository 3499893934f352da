// Tests `waitForArchive`.

import { expect, test } from "vitest";
import { ArchivedCluster } from "../support/archived-cluster.ts";

const hourly = { archiveIntervalMs: 3_600_000 };

async function startWithWrites() {
  const cluster = await new ArchivedCluster(3, hourly).startAll();
  await cluster.write("a", 10_000);
  await cluster.write("bc", 0);
  const leader = await cluster.elect();
  return { cluster, leader, follower: leader === "n1" ? "n2" : "n1" };
}

test.each(["leader", "follower"] as const)(
  "the %s waits for every acknowledged write, but not for the interval",
  async (role) => {
    const { cluster, ...ids } = await startWithWrites();
    cluster.uploadMs = 2000;
    await cluster.clock.settle(cluster.node(ids[role]).waitForArchive({ timeoutMs: 10_000 }));
    cluster.isAway = true;
    expect(await cluster.restore()).toBe("abc");
  },
);

test("a wait outlasts an archive outage and the leader", async () => {
  const { cluster, leader, follower } = await startWithWrites();
  cluster.isAway = true;
  const waiting = cluster.node(follower).waitForArchive();
  await cluster.clock.run(2000);
  await cluster.clock.settle(cluster.node(leader).close({ timeoutMs: 0 }));
  cluster.isAway = false;
  await cluster.clock.settle(waiting);
  expect(await cluster.restore()).toBe("abc");
});

test("a wait that times out says what's wrong with the archive", async () => {
  const { cluster, leader } = await startWithWrites();
  cluster.isAway = true;
  const waiting = cluster.node(leader).waitForArchive({ timeoutMs: 40_000 });
  await expect(cluster.clock.settle(waiting)).rejects.toMatchObject({
    code: "QUORATE_ARCHIVE_FAILED",
    message: expect.stringMatching(/within 40000 ms.*connection refused/),
  });
});

test("a wait ends when its signal aborts or its node closes", async () => {
  const { cluster, follower } = await startWithWrites();
  cluster.isAway = true;
  const abort = new AbortController();
  const node = cluster.node(follower);
  const waits = Promise.allSettled([
    node.waitForArchive({ signal: abort.signal }),
    node.waitForArchive(),
  ]);
  await cluster.clock.run(2000);
  abort.abort();
  await cluster.stop(follower);
  expect(await waits).toMatchObject([
    { reason: { code: "QUORATE_ABORTED" } },
    { reason: { code: "QUORATE_CLOSED" } },
  ]);
});

test("a node without an archive rejects the call", async () => {
  const cluster = await new ArchivedCluster(1, { archive: undefined }).startAll();
  await expect(cluster.node("n1").waitForArchive()).rejects.toThrow("has no archive");
});
