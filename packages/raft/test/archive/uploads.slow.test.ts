// Tests how the leader uploads to the archive, including during leadership changes, shutdowns and
// archive outages.
import { archiveFailed } from "@quorate/contracts/adapter-kit";
import { expect, test } from "vitest";
import { ArchivedCluster } from "../support/archived-cluster.ts";

const shortLog = { everyEntries: 2, retainEntries: 0 };
const forever = () => new Promise<void>(() => {});

test("writes within a second share an object, and all nodes report them as archived", async () => {
  const cluster = await new ArchivedCluster(3).startAll();

  const archivedIndex = await cluster.write("abcde", 10);
  await cluster.clock.run(2000);

  expect(cluster.keys("log")).toHaveLength(2);
  expect(await cluster.restore()).toBe("abcde");
  const statuses = cluster.ids.map((id) => cluster.node(id).currentStatus().archive);
  expect(statuses).toMatchObject(cluster.ids.map(() => ({ archivedIndex, lagMs: 0 })));
});

test("an idle cluster only makes one list request a minute", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("ab");
  await cluster.clock.run(90_000);
  const calls: string[] = [];
  cluster.before = (action) => void calls.push(action);

  await cluster.clock.run(120_000);

  expect(calls).toEqual(["list", "list"]);
});

test("close uploads any remaining writes", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("ab", 0);

  await cluster.stop("n1");

  expect(await cluster.restore()).toBe("ab");
  expect(cluster.clock.dueTimesMs).toEqual([]);
});

test("close retries a failed upload", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  cluster.isAway = true;
  await cluster.write("ab");
  const closing = cluster.node("n1").close({ handOver: false });
  await cluster.clock.run(5000);

  cluster.isAway = false;
  await cluster.clock.settle(closing);

  expect(await cluster.restore()).toBe("ab");
});

test("close doesn't wait for an archive that denies access", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  cluster.before = (_, key) => {
    throw archiveFailed({ archive: "memory:", action: "put", key, reason: "denied" });
  };
  await cluster.write("a");
  const beforeMs = cluster.clock.now();

  await cluster.stop("n1");

  expect(cluster.clock.now()).toBe(beforeMs);
});

test("a leader that has lost its followers still completes a slow upload", async () => {
  const cluster = await new ArchivedCluster(3, { archiveIntervalMs: 60_000 }).startAll();
  await cluster.write("ab");
  cluster.uploadMs = 8000;
  const leaderId = await cluster.elect();
  for (const id of cluster.ids.filter((each) => each !== leaderId)) await cluster.stop(id);
  await cluster.clock.run(5000);

  await cluster.stop(leaderId);

  expect(await cluster.restore()).toBe("ab");
});

test("close waits 10 s for a hung archive, then reports the unarchived writes", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  cluster.before = forever;
  await cluster.write("ab");
  const beforeMs = cluster.clock.now();

  await cluster.stop("n1");

  expect(cluster.clock.now() - beforeMs).toBe(10_000);
  expect(cluster.reports).toEqual(["n1 QUORATE_ARCHIVE_BEHIND"]);
  expect(cluster.clock.dueTimesMs).toEqual([]);
});

test.each([
  { isBack: false, reports: 1 },
  { isBack: true, reports: 0 },
])("a leader that transfers and then closes reports unarchived writes: %j", async (expected) => {
  const cluster = await new ArchivedCluster(3).startAll();
  cluster.isAway = true;
  await cluster.write("a");
  const id = await cluster.elect();
  await cluster.clock.settle(cluster.node(id).transferLeadership());
  await cluster.clock.run(100);
  cluster.isAway = !expected.isBack;
  await cluster.clock.run(3000);

  await cluster.stop(id);

  const reports = cluster.reports.filter((report) => report === `${id} QUORATE_ARCHIVE_BEHIND`);
  expect(reports).toHaveLength(expected.reports);
});

test("a failover during an archive outage leaves no gap and preserves timestamps", async () => {
  const cluster = await new ArchivedCluster(3, { snapshots: shortLog }).startAll();
  await cluster.write("ab");
  cluster.isAway = true;
  await cluster.write("cde");
  const at = new Date(cluster.now.getTime() - 1);
  await cluster.write("fgh");
  await cluster.stop(await cluster.elect());
  const index = await cluster.write("ij");

  cluster.isAway = false;
  await cluster.clock.run(6000);

  expect(await cluster.periods()).toEqual([[1, index]]);
  expect(await cluster.restore({ at })).toBe("abcde");
  expect((await cluster.leader()).currentStatus().firstIndex).toBeGreaterThanOrEqual(index);
});

test("a restart during an archive outage leaves no gap", async () => {
  const cluster = await new ArchivedCluster(1, { snapshots: shortLog }).startAll();
  await cluster.write("ab");
  cluster.isAway = true;
  await cluster.write("cdef");
  await cluster.stop("n1");
  await cluster.start("n1");
  const index = await cluster.write("ghij");

  cluster.isAway = false;
  await cluster.clock.run(6000);

  expect(await cluster.periods()).toEqual([[1, index]]);
});

test("a log that exceeds its limit is compacted, and a snapshot starts a new period", async () => {
  const snapshots = { ...shortLog, retainBytes: 4, pinnedBytes: 4 };
  const cluster = await new ArchivedCluster(1, { snapshots }).startAll();
  await cluster.clock.run(1000);
  cluster.isAway = true;
  await cluster.write("abcd");
  const at = cluster.now;
  await cluster.write("efgh");

  cluster.isAway = false;
  await cluster.clock.run(5000);

  expect(await cluster.periods()).toEqual([
    [1, 1],
    [8, 9],
  ]);
  expect(cluster.reports).toEqual([
    "n1 QUORATE_ARCHIVE_FAILED/unreachable",
    "n1 QUORATE_ARCHIVE_GAP",
  ]);
  expect(cluster.node("n1").currentStatus().archive).toMatchObject({ gaps: 1, conditions: [] });
  expect(await cluster.restore()).toBe("abcdefgh");
  await expect(cluster.restore({ at })).rejects.toThrow(/inside a gap.*\n.*index 1 .*\n.*index 8 /);
});

test("low disk space releases the entries that were retained for the archive", async () => {
  const cluster = new ArchivedCluster(1, { snapshots: shortLog });
  const storage = { ...cluster.storage("n1"), isDiskLow: false };
  cluster.before = (action) => {
    if (action === "put") throw new Error("connection refused");
  };
  const node = await cluster.start("n1", { storage });
  await cluster.write("abcde");
  expect(node.currentStatus().firstIndex).toBe(1);

  storage.isDiskLow = true;
  await cluster.clock.run(1000);

  expect(node.currentStatus().firstIndex).toBe(7);
});

test("an upload that hangs is retried", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  cluster.before = forever;
  await cluster.write("ab");

  cluster.isAway = false;
  await cluster.clock.run(12_000);

  expect(await cluster.restore()).toBe("ab");
});

test("writes are still archived if every archive request takes 25 s", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  const { clock } = cluster;
  cluster.before = () => new Promise((resolve) => clock.schedule(clock.now() + 25_000, resolve));

  await cluster.write("a", 85_000);

  expect(await cluster.restore()).toBe("a");
});

test("a hung snapshot upload doesn't hold up log uploads", async () => {
  const cluster = await new ArchivedCluster(1, { archiveRetentionMs: 7000 }).startAll();
  cluster.before = (action, key) =>
    action === "put" && /snapshots/.test(key) ? forever() : undefined;

  await cluster.write("abcdefgh");

  expect(await cluster.restore()).toBe("abcdefgh");
});

test("every node reports bad credentials on restart, but the cluster keeps working", async () => {
  const cluster = await new ArchivedCluster(3).startAll();
  await cluster.clock.run(2000);
  await cluster.clock.settle(cluster.close());
  cluster.before = (_, key) => {
    throw archiveFailed({ archive: "memory:", action: "list", key, reason: "denied" });
  };

  await cluster.startAll();

  expect(cluster.reports).toEqual(cluster.ids.map((id) => `${id} QUORATE_ARCHIVE_FAILED/denied`));
  await expect(cluster.write("a")).resolves.toBeGreaterThan(1);
});

test("a follower reports a leader that doesn't have the archive option set", async () => {
  const cluster = await new ArchivedCluster(3, { archive: undefined }).startAll();
  const leaderId = await cluster.elect();
  const id = leaderId === "n1" ? "n2" : "n1";
  await cluster.stop(id);
  const follower = await cluster.start(id, { archive: cluster.archive });

  await cluster.write("a", 33_000);

  expect(follower.currentStatus().archive?.conditions).toMatchObject([
    { code: "QUORATE_ARCHIVE_BEHIND", hint: expect.stringContaining(`leader "${leaderId}"`) },
  ]);
});

test("the leader refills an archive that another application has emptied", async () => {
  const cluster = await new ArchivedCluster(1, { snapshots: shortLog }).startAll();
  await cluster.write("abcd");

  cluster.objects.clear();
  await cluster.clock.run(65_000);

  expect(await cluster.restore()).toBe("abcd");
  expect(cluster.reports).toContain("n1 QUORATE_ARCHIVE_FAILED/missing");
});

test("a leader starts a new period if the last segment is corrupted", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("ab");
  await cluster.stop("n1");
  cluster.corrupt(cluster.keys("log").at(-1));

  await cluster.start("n1");
  await cluster.write("cd");

  expect(await cluster.restore()).toBe("abcd");
});

test("a long outage doesn't lengthen the timeout for a later upload that hangs", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  cluster.before = forever;
  await cluster.write("a", 60_000);
  cluster.isAway = false;
  await cluster.write("bcdef", 10_000);
  cluster.before = forever;
  await cluster.write("g");

  cluster.isAway = false;
  await cluster.clock.run(12_000);

  expect(await cluster.restore()).toBe("abcdefg");
});

test.each([0, 1])("replacing lost segment %i preserves later timestamps", async (position) => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("abc");
  const at = cluster.now;
  await cluster.write("def", 5000);

  cluster.objects.delete(cluster.keys("log")[position] ?? "");
  await cluster.clock.run(65_000);

  expect(await cluster.restore({ at })).toBe("abcd");
  expect(await cluster.restore()).toBe("abcdef");
});
