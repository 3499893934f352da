// Tests archives that hold a lineage of clusters, each restored from the one before. A restored
// cluster continues its parent's history, unless two clusters run at the same time and fork it.
import { archiveFailed } from "@quorate/contracts/adapter-kit";
import { memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { expect, test } from "vitest";
import { listArchive, type ReadArchiveOptions, verifyArchive } from "../../src/index.ts";
import { ArchivedCluster } from "../support/archived-cluster.ts";

const fork = { details: { reason: "severalClusters" } };

async function archived(letters: string, archiveRetentionMs?: number) {
  const cluster = await new ArchivedCluster(1, { archiveRetentionMs }).startAll();
  await cluster.write(letters);
  return cluster;
}

async function nextLife(cluster: ArchivedCluster, letters: string, options?: ReadArchiveOptions) {
  await cluster.clock.run(1000);
  await cluster.loseAndRestore(options);
  await cluster.startAll();
  await cluster.write(letters);
}

async function switchTo(cluster: ArchivedCluster, disk = memoryDisk()) {
  await cluster.stop("n1");
  cluster.disks.set("n1", disk);
  await cluster.startAll();
}

test("restores the latest state, an index or a time across a three-cluster lineage", async () => {
  const cluster = await archived("a", 28_000);
  const inFirst = new Date(cluster.now.getTime() - 1);
  await cluster.write("bcdef");
  const inOutage = cluster.now;
  await nextLife(cluster, "g");
  const inSecond = new Date(cluster.now.getTime() - 1);
  await cluster.write("h");
  await nextLife(cluster, "i");

  const points = [inFirst, 3, inOutage, inSecond, undefined];
  const states = await Promise.all(points.map((at) => cluster.restore({ at })));

  expect(states).toEqual(["a", "ab", "abcdef", "abcdefg", "abcdefghi"]);
  expect(cluster.reports).toEqual([]);
});

test("restoring to a point in an ancestor continues the lineage and can be undone", async () => {
  const cluster = await archived("abc");
  const beforeReturn = cluster.now;
  await nextLife(cluster, "x", { at: 2 });
  expect(await cluster.restore()).toBe("ax");

  await nextLife(cluster, "d", { at: beforeReturn });

  expect(await cluster.restore()).toBe("abcd");
});

test("inherited writes survive if a successor is lost during its first uploads", async () => {
  const cluster = await archived("abcdefg", 28_000);
  await cluster.loseAndRestore();
  cluster.before = (action, key) => {
    if (action === "put" && key.includes("/log/")) throw new Error("connection refused");
  };
  await cluster.startAll();
  await cluster.write("x");
  const [, successor] = await listArchive(cluster.archive);
  expect(successor?.periods[0]?.to.index).toBeLessThan(8);

  expect(await cluster.restore()).toBe("abcdefg");
});

/**
 * Restores a successor cluster from a snapshot and has it write "xyz" while the archive is down.
 */
async function withLateFirstUpload(retainBytes: number) {
  const snapshots = { everyEntries: 2, retainBytes };
  const cluster = await new ArchivedCluster(1, {
    archiveRetentionMs: 56_000,
    snapshots,
  }).startAll();
  await cluster.write("abcdefg", 2000);
  await cluster.loseAndRestore();
  cluster.isAway = true;
  await cluster.startAll();
  await cluster.write("x");
  const afterX = new Date(cluster.now.getTime() - 1);
  await cluster.write("yz");
  cluster.isAway = false;
  await cluster.clock.run(6000);
  return { cluster, afterX };
}

test("a successor's earliest writes stay restorable if its first upload is late", async () => {
  const { cluster, afterX } = await withLateFirstUpload(2 ** 20);

  expect(await cluster.restore({ at: afterX })).toBe("abcdefgx");
  await cluster.stop("n1");
  const postponed = await memorySnapshotStore(cluster.disks.get("n1")).load();
  expect(postponed?.index).toBe(cluster.node("n1").currentStatus().commitIndex);
});

test("a successor leaves a gap if its log outgrows the limit before it can upload", async () => {
  const { cluster, afterX } = await withLateFirstUpload(1);

  await expect(cluster.restore({ at: afterX })).rejects.toThrow("inside a gap");
  expect(await cluster.restore()).toBe("abcdefgxyz");
});

test("a successor's first upload doesn't depend on listing the whole archive", async () => {
  const cluster = await archived("a");
  cluster.before = (_, key) => {
    if (key === "") throw new Error("connection reset");
  };

  await nextLife(cluster, "b");

  expect(await cluster.restore()).toBe("ab");
});

test("a node that joins a restored cluster learns which cluster is its parent", async () => {
  const cluster = await new ArchivedCluster(2).startAll();
  await cluster.write("a");
  await cluster.loseAndRestore();
  const first = await cluster.start("n1", { archive: undefined });
  await cluster.start("n2", { archive: undefined });
  await cluster.elect();
  for (const type of ["addLearner", "promote"] as const) {
    await cluster.clock.settle(first.changeMembership([{ type, id: "n2" }]));
    await cluster.clock.run(2000);
  }
  await cluster.stop("n2");
  await cluster.start("n2");
  if ((await cluster.elect()) === "n1") await cluster.clock.settle(first.transferLeadership("n2"));

  await cluster.write("b", 2000);

  expect(await cluster.restore()).toBe("ab");
});

test("writing to a parent is a fork: both clusters report it and no ancestor expires", async () => {
  const cluster = await archived("a", 7000);
  const parent = { disk: cluster.disks.get("n1"), id: cluster.node("n1").clusterId };
  await nextLife(cluster, "b");
  const child = { disk: cluster.disks.get("n1"), id: cluster.node("n1").clusterId };

  await switchTo(cluster, parent.disk);
  await cluster.write("x", 3000);
  await switchTo(cluster, child.disk);
  await cluster.write("cde", 10_000);

  expect(cluster.reports.filter((report) => report.endsWith("/forked"))).toHaveLength(2);
  await expect(cluster.restore()).rejects.toMatchObject(fork);
  expect(await cluster.restore({ clusterId: parent.id })).toBe("ax");
  expect(await cluster.restore({ clusterId: child.id })).toBe("abcde");
});

test("two successors of one parent are a fork until one is removed from the archive", async () => {
  const cluster = await archived("a");
  const { clusterId } = cluster.node("n1");
  await nextLife(cluster, "x");
  const wrongId = cluster.node("n1").clusterId ?? "";
  await nextLife(cluster, "bc", { clusterId });
  await expect(cluster.restore()).rejects.toMatchObject(fork);

  for (const key of cluster.objects.keys()) {
    if (key.startsWith(wrongId)) cluster.objects.delete(key);
  }
  await cluster.clock.run(10_000);

  expect(await cluster.restore()).toBe("abc");
  expect(cluster.node("n1").currentStatus().archive?.conditions).toEqual([]);
});

test("a cluster with data doesn't upload to an archive that holds another lineage", async () => {
  const cluster = await archived("a");
  await cluster.stop("n1");
  cluster.disks.set("n1", memoryDisk());
  await cluster.start("n1", { archive: undefined });
  await cluster.write("x");

  await switchTo(cluster, cluster.disks.get("n1"));
  await cluster.write("y");

  expect(cluster.reports).toEqual(["n1 QUORATE_ARCHIVE_FAILED/foreign"]);
  expect(await cluster.restore()).toBe("a");
});

test("ancestors expire after a full retention period, and deletion is crash-safe", async () => {
  const cluster = await archived("abcdef", 14_000);
  await nextLife(cluster, "g");
  await nextLife(cluster, "hijklmnopqrs");
  expect(await cluster.restore({ at: 2 })).toBe("a");
  const findings: string[] = [];
  cluster.before = async (action) => {
    const clusters = action === "delete" ? await verifyArchive(cluster.archive) : [];
    findings.push(...clusters.flatMap(({ problems, forks }) => [...problems, ...forks]));
  };

  await cluster.clock.run(6000);

  expect(await listArchive(cluster.archive)).toHaveLength(1);
  expect(findings).toEqual([]);
  expect(await cluster.restore()).toBe("abcdefghijklmnopqrs");
});

test("an ancestor doesn't expire if its successor's snapshot is corrupted", async () => {
  const cluster = await archived("a", 14_000);
  await nextLife(cluster, "bcde");
  await cluster.clock.run(4000);
  for (const key of cluster.keys("snapshots")) cluster.corrupt(key);

  await cluster.clock.run(20_000);

  expect(await listArchive(cluster.archive)).toHaveLength(2);
});

test("a time covered by both a parent and its successor is ambiguous", async () => {
  const cluster = await archived("abcdefgh");
  cluster.clock.moveWallTime(-8000);
  await nextLife(cluster, "x");
  const at = cluster.now;
  await cluster.write("yz");

  await expect(cluster.restore({ at })).rejects.toThrow("before or after an earlier restore");
});

test("a parent that starts without writing reports its successor and doesn't fork", async () => {
  const cluster = await archived("a");
  const disk = cluster.disks.get("n1");
  await nextLife(cluster, "b");

  await switchTo(cluster, disk);
  await cluster.clock.run(3000);
  await cluster.stop("n1");

  expect(cluster.reports).toEqual(["n1 QUORATE_ARCHIVE_FAILED/replaced"]);
  expect(await cluster.restore()).toBe("ab");
});

test("a lineage stays connected when a cluster in the middle is deleted", async () => {
  const cluster = await archived("a");
  await nextLife(cluster, "b");
  const { clusterId = "" } = cluster.node("n1");
  const at = cluster.now;
  await nextLife(cluster, "c");

  for (const key of cluster.keys("log")) if (key.startsWith(clusterId)) cluster.objects.delete(key);

  expect(await cluster.restore()).toBe("abc");
  await expect(cluster.restore({ at })).rejects.toMatchObject({ details: { reason: "outside" } });
});

test("a restore drill under another cluster name doesn't modify the archive", async () => {
  const cluster = await archived("a", 7000);
  await cluster.loseAndRestore({}, { cluster: "drill" });
  const keys = [...cluster.objects.keys()];

  await cluster.start("n1", { cluster: "drill" });
  await cluster.write("xyz", 5000);

  expect(cluster.reports).toEqual(["n1 QUORATE_ARCHIVE_FAILED/foreign"]);
  expect([...cluster.objects.keys()]).toEqual(keys);
});

test("a cluster restored from a file uploads its writes, so restores can't miss them", async () => {
  const cluster = await archived("a");
  const unknown = { parentId: "none", parentEndIndex: 0, sourceId: "none" };
  await cluster.loseAndRestore({}, { descent: { ...unknown, index: 0, restoredAtMs: 0 } });

  await cluster.startAll();
  await cluster.write("b");

  await expect(cluster.restore()).rejects.toMatchObject(fork);
  expect(await cluster.restore({ clusterId: cluster.node("n1").clusterId })).toBe("ab");
});

function refuseDownloads(cluster: ArchivedCluster, isRefused: (key: string) => boolean) {
  cluster.before = (action, key) => {
    if (action !== "get" || !isRefused(key)) return;
    throw archiveFailed({ archive: "memory:", action, key, reason: "denied" });
  };
}

test.each([
  { situation: "the oldest object is refused", refused: 1, reason: "foreign" },
  { situation: "every object is refused", refused: Infinity, reason: "denied" },
])("a drill doesn't upload if $situation", async ({ refused, reason }) => {
  const cluster = await archived("ab");
  await cluster.loseAndRestore({}, { cluster: "drill" });
  const keys = cluster.keys("log");
  refuseDownloads(cluster, (key) => keys.slice(0, refused).includes(key));

  await cluster.start("n1", { cluster: "drill" });
  await cluster.write("x", 120_000);

  expect([...cluster.objects.keys()]).toEqual(keys);
  expect(cluster.reports).toContain(`n1 QUORATE_ARCHIVE_FAILED/${reason}`);
});

test("a drill doesn't upload if every object is corrupted", async () => {
  const cluster = await archived("ab");
  await cluster.loseAndRestore({}, { cluster: "drill" });
  const keys = cluster.keys("log");
  for (const key of keys) cluster.objects.set(key, new Uint8Array(20));

  await cluster.start("n1", { cluster: "drill" });
  await cluster.write("x", 5000);

  expect([...cluster.objects.keys()]).toEqual(keys);
});

test.each([0, -1])("a successor uploads although object %i is refused", async (position) => {
  const cluster = await archived("ab");
  const cold = cluster.keys("log").at(position);
  refuseDownloads(cluster, (key) => key === cold);

  await nextLife(cluster, "c");

  expect(await cluster.restore()).toBe("abc");
});
