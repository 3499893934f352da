// Tests the default timing settings, including how quickly the first election happens and how an
// idle cluster handles calls.
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, test } from "vitest";
import { TestCluster } from "../support/cluster.ts";

/** Starts a cluster led by n1 and lets it idle until the last heartbeat is over 200 ms old. */
async function idleCluster(): Promise<TestCluster> {
  const cluster = await TestCluster.started(3);
  await cluster.clock.run(970);
  expect(cluster.node("n2").currentStatus().stateAgeMs).toBeGreaterThan(200);
  return cluster;
}

test.each([1, 3, 5])("a new %i-node cluster elects a leader immediately", async (size) => {
  const cluster = await TestCluster.started(size);
  await cluster.clock.run(5);
  expect(cluster.node("n1").currentStatus()).toMatchObject({
    role: "leader",
    term: 1,
    commitIndex: 1,
  });
});

test("an explicit election timeout turns off adaptive timing", async () => {
  const cluster = new TestCluster(3);
  for (const id of cluster.ids) {
    await cluster.start(id, { raft: { electionTimeoutMs: [150, 300] } });
  }
  await cluster.clock.run(1500);
  expect(cluster.node("n2").currentStatus()).toMatchObject({
    commitIndex: 1,
    contactTimeoutMs: 300,
  });
});

test("an idle leader still reports as leader and gets a full timeout for a transfer", async () => {
  const cluster = await idleCluster();
  expect((await idleCluster()).node("n1").currentStatus().role).toBe("leader");
  const transfer = cluster.node("n1").transferLeadership("n3");
  await cluster.clock.run(5);
  expect(await transfer).toEqual({ leaderId: "n3", term: 2 });
});

test.each(["n1", "n2"])(
  "%s serves a read with maxAgeMs between two idle heartbeats",
  async (id) => {
    const cluster = await idleCluster();
    const read = cluster.node(id).query("all", { consistency: "stale", maxAgeMs: 100 });
    await cluster.clock.run(5);
    expect(await read).toMatchObject({ result: [], consistency: "stale" });
  },
);

test("a follower that can't reach its idle leader rejects a read with maxAgeMs", async () => {
  const cluster = await idleCluster();
  cluster.isolate("n2");
  const rejection = rejectionOf(
    cluster.node("n2").query("all", { consistency: "stale", maxAgeMs: 100 }),
  );
  await cluster.clock.run(330);
  expect(await rejection).toMatchObject({ code: "QUORATE_STALE_TOO_OLD" });
});

test("a paused idle leader reports as leader again once a majority responds", async () => {
  const cluster = await idleCluster();
  cluster.clock.skip(600);
  const statuses = cluster.node("n1").status();
  await cluster.clock.run(5);
  await cluster.close();
  const roles: string[] = [];
  for await (const { role, term } of statuses) roles.push(`${role} ${term}`);
  expect(roles.join(", ")).toMatch(/^(follower 1, )+leader 1, follower 1$/);
});
