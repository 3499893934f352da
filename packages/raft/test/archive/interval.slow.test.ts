// Tests that the `archiveIntervalMs` option reduces the number of archive requests without causing
// gaps or false warnings.
import { expect, test } from "vitest";
import { ArchivedCluster } from "../support/archived-cluster.ts";

const minute = { archiveIntervalMs: 60_000 };
const hour = { archiveIntervalMs: 3_600_000 };

test.each([200, 1500, 60_000])("uploads once per %i ms interval", async (intervalMs) => {
  const cluster = await new ArchivedCluster(1, { archiveIntervalMs: intervalMs }).startAll();
  await cluster.write("x".repeat(20), intervalMs / 4);
  const calls: string[] = [];
  cluster.before = (action) => void calls.push(action);

  await cluster.write("x".repeat(40), intervalMs / 4);

  expect(calls.filter((action) => action === "put")).toHaveLength(10);
  expect(cluster.reports).toEqual([]);
});

test("60 uploads in an hour list the archive at most ten times", async () => {
  const cluster = await new ArchivedCluster(1, minute).startAll();
  await cluster.write("x".repeat(40), 60_000);
  const calls: string[] = [];
  cluster.before = (action) => void calls.push(action);

  await cluster.write("x".repeat(60), 60_000);

  expect(calls.filter((action) => action === "list").length).toBeLessThanOrEqual(10);
});

test("a follower only reports lag that exceeds the leader's upload interval", async () => {
  const cluster = await new ArchivedCluster(3, minute).startAll();
  const id = (await cluster.elect()) === "n1" ? "n2" : "n1";
  await cluster.stop(id);
  await cluster.start(id, { archiveIntervalMs: 1000 });
  await cluster.write("a", 65_000);
  expect(cluster.reports).toEqual([]);

  cluster.isAway = true;
  await cluster.write("b", 92_000);

  expect(cluster.reports).toContain(`${id} QUORATE_ARCHIVE_BEHIND`);
});

test("taking a snapshot triggers an upload without waiting for the interval", async () => {
  const cluster = await new ArchivedCluster(1, hour).startAll();
  await cluster.write("ab");

  await cluster.clock.settle(cluster.node("n1").takeSnapshot());
  await cluster.clock.run(1000);

  expect(await cluster.restore()).toBe("ab");
});

test("entries are uploaded early, before the log outgrows its size limit", async () => {
  const limits = { retainEntries: 0, retainBytes: 400_000, pinnedBytes: 400_000 };
  const snapshots = { ...limits, everyEntries: 10 };
  const cluster = await new ArchivedCluster(1, { ...hour, snapshots }).startAll();

  for (let count = 0; count < 12; count += 1) {
    await cluster.clock.settle(cluster.node("n1").propose(new Uint8Array(70_000).fill(97)));
    await cluster.clock.run(1000);
  }
  await cluster.stop("n1");

  expect(cluster.reports).toEqual([]);
});

test("a failed upload is retried before the next interval", async () => {
  const cluster = await new ArchivedCluster(1, minute).startAll();
  await cluster.write("a");
  cluster.isAway = true;
  await cluster.clock.run(61_000);

  cluster.isAway = false;
  await cluster.clock.run(4000);

  expect(await cluster.restore()).toBe("a");
});

test("a transfer to a restarted node preserves the timestamps of unarchived writes", async () => {
  const cluster = await new ArchivedCluster(3, minute).startAll();
  await cluster.write("a", 5000);
  const at = new Date(cluster.now.getTime() - 1);
  await cluster.write("b");
  const id = (await cluster.elect()) === "n1" ? "n2" : "n1";
  await cluster.stop(id);
  await cluster.start(id);
  await cluster.clock.run(1000);
  cluster.uploadMs = 500;

  await cluster.clock.settle((await cluster.leader()).transferLeadership(id));
  await cluster.clock.run(4000);

  expect(await cluster.restore({ at })).toBe("a");
});

test("a node that is leaving uploads without waiting for the interval", async () => {
  const cluster = await new ArchivedCluster(1, hour).startAll();
  await cluster.clock.settle(cluster.node("n1").leave("drain"));

  await cluster.write("ab");

  expect(await cluster.restore()).toBe("ab");
});
