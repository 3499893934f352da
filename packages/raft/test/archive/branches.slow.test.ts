// Tests archives that are shared by several histories of one cluster, because its disks have been
// cloned or reverted. Every history is backed up, and a restore asks which one to use.
import { archiveFailed } from "@quorate/contracts/adapter-kit";
import { memoryDisk } from "@quorate/memory";
import { expect, test } from "vitest";
import { listArchive, verifyArchive } from "../../src/index.ts";
import { newKey, oldKey, useSynchronousCrypto } from "../support/archive-keys.ts";
import { ArchivedCluster } from "../support/archived-cluster.ts";

type Settings = ConstructorParameters<typeof ArchivedCluster>[1];

const fork = { details: { reason: "severalClusters" } };
const shortLog = { everyEntries: 2, retainEntries: 0 };
const tinyLog = { ...shortLog, retainBytes: 4, pinnedBytes: 4 };

async function archived(letters: string, size = 1, settings: Settings = {}) {
  const cluster = await new ArchivedCluster(size, settings).startAll();
  await cluster.write(letters);
  return cluster;
}

/** Copies a cluster's disks into a cluster that has the same archive and hasn't been started. */
function cloneOf(original: ArchivedCluster, settings: Settings = {}): ArchivedCluster {
  const { archive, ids, disks } = original;
  // Test clusters all use the same seed, which would give their leaders the same IDs.
  let seed = 1000 + original.objects.size;
  const random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  const clone = new ArchivedCluster(ids.length, { archive, random, ...settings });
  for (const id of ids) clone.disks.set(id, structuredClone(disks.get(id)) ?? memoryDisk());
  return clone;
}

async function runClone(original: ArchivedCluster, letters: string, settings?: Settings) {
  const clone = await cloneOf(original, settings).startAll();
  await clone.write(letters);
  return clone;
}

async function restart(cluster: ArchivedCluster): Promise<void> {
  await cluster.clock.settle(cluster.close());
  await cluster.startAll();
}

/** Restores the end of every branch, and returns the contents in alphabetical order. */
async function histories(cluster: ArchivedCluster, archiveKey?: string[]): Promise<string[]> {
  const restored: string[] = [];
  for (const { clusterId, periods } of await listArchive(cluster.archive, { archiveKey })) {
    restored.push(await cluster.restore({ clusterId, archiveKey, at: periods.at(-1)?.to.index }));
  }
  return restored.toSorted();
}

function removeBranch(cluster: ArchivedCluster, branchId = ""): void {
  for (const key of cluster.objects.keys()) {
    if (key.startsWith(`${branchId}/`)) cluster.objects.delete(key);
  }
}

function refuseDownloads(cluster: ArchivedCluster, keys: readonly string[]): void {
  cluster.before = (action, key) => {
    if (action !== "get" || !keys.includes(key)) return;
    throw archiveFailed({ archive: "memory:", action, key, reason: "denied" });
  };
}

/** Returns a node whose log has the same terms as its archive's "abcd", but other entries. */
async function revertedInSameTerms(letters: string, settings: Settings = {}) {
  const cluster = await archived("ab", 1, settings);
  await cluster.stop("n1");
  const older = structuredClone(cluster.disks.get("n1")) ?? memoryDisk();
  await cluster.start("n1");
  await cluster.write("cd");
  await cluster.stop("n1");
  cluster.disks.set("n1", older);
  cluster.isAway = true;
  await cluster.start("n1");
  await cluster.write(letters);
  return cluster;
}

test("production is still backed up after a clone writes, and a restore asks which", async () => {
  const cluster = await archived("ab");
  await runClone(cluster, "x");

  await restart(cluster);
  await cluster.write("c", 2000);

  expect(await histories(cluster)).toEqual(["abc", "abx"]);
  await expect(cluster.restore()).rejects.toMatchObject(fork);
  await expect(cluster.restore({ at: 5 })).rejects.toThrow(/branches.*\n.*index 5.*\n.*index 5/);
  expect(cluster.node("n1").currentStatus().archive?.conditions).toMatchObject([
    { reason: "forked", detail: expect.stringMatching(/This node belongs to cluster \w+_\w+$/) },
  ]);
});

test("a node that closes straight after its first write still starts a branch", async () => {
  const cluster = await archived("ab");
  await runClone(cluster, "x");
  cluster.uploadMs = 100;
  await restart(cluster);
  await cluster.write("c", 0);

  await cluster.stop("n1");

  expect(await histories(cluster)).toEqual(["abc", "abx"]);
});

test.each([1, 3])("an idle leader of %i notices a clone's writes within a minute", async (size) => {
  const cluster = await archived("ab", size);
  await cluster.clock.run(90_000);
  await runClone(cluster, "x");

  await cluster.clock.run(62_000);

  await expect(cluster.restore()).rejects.toMatchObject(fork);
  expect(await histories(cluster)).toEqual(["ab", "abx"]);
});

test("two histories that are written at once are separated within seconds", async () => {
  const cluster = await archived("ab");
  const clone = await cloneOf(cluster).startAll();

  for (let round = 0; round < 5; round += 1) {
    await clone.write("x", 3000);
    await cluster.write("c", 3000);
  }

  expect(await histories(cluster)).toEqual(["ab", "abccccc", "abxxxxx"]);
});

test.each([{}, shortLog])("every later leader continues the branch (%j)", async (snapshots) => {
  const cluster = await archived("ab", 3, { snapshots });
  const clone = await runClone(cluster, "x", { snapshots });
  await restart(cluster);

  for (const letter of "cde") {
    await cluster.clock.run(3000);
    await restart(cluster);
    await cluster.write(letter, 3000);
    await cluster.clock.settle((await cluster.leader()).transferLeadership());
    await restart(clone);
    await clone.write("y", 3000);
  }

  expect(await histories(cluster)).toEqual(["abcde", "abxyyy"]);
});

test("a branch continues after a failover and an outage that leaves a gap", async () => {
  const cluster = await archived("ab", 3, { snapshots: tinyLog });
  await runClone(cluster, "x");
  await cluster.write("c", 15_000);
  const before = await listArchive(cluster.archive);
  cluster.isAway = true;
  await cluster.write("defghi");
  await cluster.stop(await cluster.elect());
  await cluster.write("j");

  cluster.isAway = false;
  await cluster.clock.run(10_000);

  expect(await listArchive(cluster.archive)).toHaveLength(before.length);
  expect(await histories(cluster)).toContain("abcdefghij");
});

test("a deposed leader doesn't mistake its successor for a clone", async () => {
  const cluster = await archived("ab", 3);
  const id = await cluster.elect();
  await cluster.stop(id);
  const held = Promise.withResolvers<void>();
  const archive = {
    ...cluster.archive,
    async *list(folder: string, options?: { readonly after?: string | undefined }) {
      await held.promise;
      yield* cluster.archive.list(folder, options);
    },
  };
  await cluster.start(id, { archive });
  await cluster.clock.run(2000);
  await cluster.clock.settle((await cluster.leader()).transferLeadership(id));
  await cluster.write("c", 100);
  await cluster.clock.settle(cluster.node(id).transferLeadership());
  await cluster.write("d", 1000);

  held.resolve();
  await cluster.clock.run(5000);

  expect(await cluster.restore()).toBe("abcd");
});

test("a clone of a clone gets a branch too", async () => {
  const cluster = await archived("ab");
  const clone = cloneOf(cluster);
  await cluster.write("c");
  await clone.startAll();
  await clone.write("x");
  const second = cloneOf(clone, { archive: cluster.archive });
  await clone.write("y");

  await second.startAll();
  await second.write("z");
  await restart(cluster);
  await cluster.write("d");

  expect(await histories(cluster)).toEqual(["abcd", "abxy", "abxz"]);
});

test("a clone's retention doesn't delete the history that it shares with production", async () => {
  const cluster = await archived("ab");
  const clone = await runClone(cluster, "x", { archiveRetentionMs: 7000 });
  await restart(cluster);
  await cluster.write("c");
  const keys = [...cluster.objects.keys()];

  await clone.write("y".repeat(20));

  expect([...cluster.objects.keys()]).toEqual(expect.arrayContaining(keys));
});

test("removing the clone's branch resolves the fork, and retention resumes", async () => {
  const cluster = await archived("ab", 1, { archiveRetentionMs: 7000 });
  await runClone(cluster, "x");
  await restart(cluster);
  await cluster.write("c");

  removeBranch(cluster, cluster.node("n1").clusterId);
  await restart(cluster);
  await cluster.write("defghijklmnop");

  expect(await cluster.restore()).toBe("abcdefghijklmnop");
  await expect(cluster.restore({ at: 2 })).rejects.toThrow("outside");
  expect(await verifyArchive(cluster.archive)).toMatchObject([{ problems: [], forks: [] }]);
  expect(cluster.node("n1").currentStatus().archive?.conditions).toEqual([]);
});

test("a branch of a restored cluster keeps its lineage, and can be replaced in turn", async () => {
  const cluster = await archived("a");
  await cluster.loseAndRestore();
  await cluster.startAll();
  await cluster.write("b");
  await runClone(cluster, "x");
  await restart(cluster);
  await cluster.write("c");
  removeBranch(cluster, cluster.node("n1").clusterId);

  await cluster.loseAndRestore();
  await cluster.startAll();
  await cluster.write("d");

  expect(await cluster.restore()).toBe("abcd");
});

test("a clone's new key doesn't lock production out of an encrypted archive", async () => {
  useSynchronousCrypto();
  const archiveKey = [newKey, oldKey];
  const cluster = await archived("ab", 1, { archiveKey: oldKey });
  const clone = cloneOf(cluster, { archiveKey });
  await cluster.write("c");
  await clone.startAll();
  await clone.write("x");

  await restart(cluster);
  await cluster.write("d", 2000);

  expect(await histories(cluster, archiveKey)).toEqual(["abcd", "abx"]);
});

test.each([
  { own: oldKey, isRestarted: true },
  { own: oldKey, isRestarted: false },
  { own: "none", isRestarted: true },
])("a clone that changes the key first doesn't stop production (%#)", async (settings) => {
  useSynchronousCrypto();
  const archiveKey = [newKey, settings.own];
  const cluster = await archived("ab", 1, { archiveKey: settings.own });
  await runClone(cluster, "x", { archiveKey });

  if (settings.isRestarted) await restart(cluster);
  else await cluster.clock.run(15_000);
  await cluster.write("c", 2000);
  expect(await histories(cluster, archiveKey)).toEqual(["abc", "abx"]);

  removeBranch(cluster, cluster.node("n1").clusterId);
  await restart(cluster);
  await cluster.write("d", 2000);
  expect(await cluster.restore({ archiveKey: settings.own })).toBe("abcd");
});

test("a clone whose key was set to none by mistake doesn't upload plain text", async () => {
  useSynchronousCrypto();
  const cluster = await archived("ab", 1, { archiveKey: oldKey });
  const clone = cloneOf(cluster, { archiveKey: "none" });
  await cluster.write("c");
  const keys = [...cluster.objects.keys()];

  await clone.startAll();
  await clone.write("x", 5000);

  expect([...cluster.objects.keys()]).toEqual(keys);
});

test("a leader that has been idle doesn't add its next write to a clone's history", async () => {
  const cluster = await archived("ab");
  await cluster.clock.run(30_000);
  await runClone(cluster, "x");

  await cluster.write("c", 2000);

  expect(await histories(cluster)).toEqual(["abc", "abx"]);
});

test("a leader that closes just after a clone's write leaves its own restorable", async () => {
  const cluster = await archived("ab");
  await runClone(cluster, "x");
  await cluster.write("c", 0);

  await cluster.stop("n1");

  expect(await histories(cluster)).toContain("abc");
});

test.each([
  { situation: "that is behind the archive", letters: "", restarts: 0 },
  { situation: "that has overtaken the archive", letters: "uvwxyz", restarts: 0 },
  { situation: "with different entries in the same term", letters: "uvwxyz", restarts: 1 },
])("a reverted node $situation starts a branch", async ({ letters, restarts }) => {
  const cluster = await revertedInSameTerms(letters);
  if (restarts > 0) await restart(cluster);

  cluster.isAway = false;
  await cluster.clock.run(10_000);

  expect(await histories(cluster)).toEqual([`ab${letters}`, "abcd"].toSorted());
});

test("a reverted node that never completed its branch stays out after compaction", async () => {
  const cluster = await revertedInSameTerms("", { snapshots: tinyLog });
  cluster.before = (action, key) => {
    if (action === "put" && key.includes("_")) throw new Error("connection reset");
  };
  await cluster.write("xxxxxxxxxx");
  await cluster.stop("n1");

  cluster.isAway = false;
  await cluster.start("n1");
  await cluster.write("y");

  expect(await histories(cluster)).toEqual(["abcd", "abxxxxxxxxxxy"]);
});

test.each([5000, 60_000])("downloads refused for %i ms don't hide a divergence", async (ms) => {
  const cluster = await revertedInSameTerms("uvwxyz");
  await cluster.stop("n1");
  refuseDownloads(cluster, cluster.keys("log"));
  await cluster.start("n1");
  await cluster.clock.run(ms);

  cluster.isAway = false;
  await cluster.clock.run(10_000);

  expect(await histories(cluster)).toEqual(["abcd", "abuvwxyz"]);
});

test("a brief refusal doesn't start a branch", async () => {
  const cluster = await archived("ab");
  refuseDownloads(cluster, cluster.keys("log"));
  await restart(cluster);
  await cluster.write("c", 10_000);
  expect(cluster.reports).toContain("n1 QUORATE_ARCHIVE_FAILED/denied");

  cluster.isAway = false;
  await cluster.clock.run(5000);

  expect(await cluster.restore()).toBe("abc");
});

test.each([
  { situation: "every segment but the newest", end: -1, waitMs: 5000, expected: ["abc"] },
  { situation: "every segment", end: undefined, waitMs: 40_000, expected: ["ab", "abc"] },
])("uploads resume if $situation is in cold storage", async ({ end, waitMs, expected }) => {
  const cluster = await archived("ab");
  refuseDownloads(cluster, cluster.keys("log").slice(0, end));

  await restart(cluster);
  await cluster.write("c", waitMs);

  expect(await histories(cluster)).toEqual(expected);
});
