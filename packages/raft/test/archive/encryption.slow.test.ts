// Tests clusters whose archive is encrypted: nodes with a missing or wrong key, key rotation, and
// archives that started out unencrypted.

import { memoryDisk } from "@quorate/memory";
import { beforeEach, describe, expect, test } from "vitest";
import { type ArchiveKey, listArchive, verifyArchive } from "../../src/index.ts";
import { newKey, oldKey, otherKey, useSynchronousCrypto } from "../support/archive-keys.ts";
import { ArchivedCluster } from "../support/archived-cluster.ts";

const denied = { code: "QUORATE_ARCHIVE_FAILED", reason: "denied" };
const deniedError = { code: denied.code, details: { reason: denied.reason } };

beforeEach(useSynchronousCrypto);

async function restart(cluster: ArchivedCluster, id: string, archiveKey: ArchiveKey) {
  await cluster.clock.settle(cluster.node(id).close());
  await cluster.start(id, { archiveKey });
  await cluster.clock.run(1000);
}

async function makeLeader(cluster: ArchivedCluster, id: string): Promise<void> {
  const leader = await cluster.leader();
  if (leader !== cluster.node(id)) await cluster.clock.settle(leader.transferLeadership(id));
  await cluster.clock.run(1000);
}

/** Restarts the nodes one at a time, and makes each of them upload a letter with the new keys. */
async function rollOut(cluster: ArchivedCluster, archiveKey: ArchiveKey, letters: string) {
  for (const [position, id] of cluster.ids.entries()) {
    await restart(cluster, id, archiveKey);
    await makeLeader(cluster, id);
    await cluster.write(letters.charAt(position), 2000);
  }
}

function conditionsOf(cluster: ArchivedCluster, id: string) {
  return cluster.node(id).currentStatus().archive?.conditions;
}

function plainObjectsIn({ objects }: ArchivedCluster): string[] {
  const plain = [...objects].filter(([, content]) => Buffer.from(content).includes('"version"'));
  return plain.map(([key]) => key);
}

function markersIn({ objects }: ArchivedCluster): string[] {
  return [...objects.keys()].filter((key) => key.startsWith("encryption/"));
}

describe.each([
  { fault: "none as its key", archiveKey: "none" },
  { fault: "the wrong key", archiveKey: otherKey },
  { fault: "the wrong key and none", archiveKey: [otherKey, "none"] },
])("a node with $fault", ({ archiveKey }) => {
  test("warns as a follower, and serves writes without uploading them as the leader", async () => {
    const cluster = await new ArchivedCluster(3, { archiveKey: newKey }).startAll();
    await makeLeader(cluster, "n1");
    await cluster.write("ab");
    expect(cluster.node("n1").currentStatus().archive?.keyId).toMatch(/^[\da-f]{16}$/);
    await restart(cluster, "n2", archiveKey);
    expect(conditionsOf(cluster, "n2")).toMatchObject([denied]);

    await makeLeader(cluster, "n2");
    const before = new Map(cluster.objects);
    await cluster.write("cd", 10_000);
    expect(cluster.objects).toEqual(before);
    expect(conditionsOf(cluster, "n1")).toEqual([]);

    await makeLeader(cluster, "n3");
    await cluster.clock.run(2000);
    expect(await cluster.restore({ archiveKey: newKey })).toBe("abcd");
    expect(plainObjectsIn(cluster)).toEqual([]);
    expect(cluster.reports.join()).not.toMatch(/corrupt|GAP/);
  });

  test.each([
    { left: "segments", isLost: (key: string) => key.startsWith("encryption/") },
    { left: "a snapshot", isLost: (key: string) => !key.includes("/snapshots/") },
  ])("doesn't upload if the key markers are gone, leaving $left", async ({ isLost }) => {
    const settings = { archiveKey: newKey, archiveRetentionMs: 14_000 };
    const cluster = await new ArchivedCluster(1, settings).startAll();
    await cluster.write("abcdef");
    await cluster.stop("n1");
    for (const key of cluster.objects.keys()) if (isLost(key)) cluster.objects.delete(key);
    const before = new Map(cluster.objects);

    await cluster.start("n1", { archiveKey });
    await cluster.write("g", 30_000);

    expect(cluster.objects).toEqual(before);
    expect(conditionsOf(cluster, "n1")).toContainEqual(expect.objectContaining(denied));
  });

  test.each([true, false])("doesn't upload after a restore (markers: %s)", async (hasMarkers) => {
    const cluster = await new ArchivedCluster(1, { archiveKey: newKey }).startAll();
    await cluster.write("ab");
    await cluster.loseAndRestore({ archiveKey: newKey });
    if (!hasMarkers) for (const key of markersIn(cluster)) cluster.objects.delete(key);
    const before = new Map(cluster.objects);

    await cluster.start("n1", { archiveKey });
    await cluster.write("c", 10_000);

    expect(cluster.objects).toEqual(before);
    expect(conditionsOf(cluster, "n1")).toMatchObject([denied]);
  });

  test("doesn't mistake the archive for an empty one after losing its disk", async () => {
    const cluster = await new ArchivedCluster(1, { archiveKey: newKey }).startAll();
    await cluster.write("a");
    await cluster.stop("n1");
    cluster.disks.set("n1", memoryDisk());

    const node = await cluster.start("n1", { archiveKey });
    await cluster.clock.run(20_000);

    expect(node.currentStatus().term).toBe(0);
    await expect(listArchive(cluster.archive, { archiveKey })).rejects.toMatchObject(deniedError);
    await expect(verifyArchive(cluster.archive, { archiveKey })).rejects.toMatchObject(deniedError);
    await expect(cluster.restore({ archiveKey })).rejects.toMatchObject(deniedError);
  });
});

describe.each([0, 3000])("when uploads take %i ms", (uploadMs) => {
  test.each(["n1", "n2", "n3"])(
    "a new cluster never uploads plain text, even if %s starts first with none as its key",
    async (keyless) => {
      const cluster = new ArchivedCluster(3, { archiveKey: newKey });
      cluster.uploadMs = uploadMs;
      await cluster.start(keyless, { archiveKey: "none" });
      await cluster.clock.run(1000);
      for (const id of cluster.ids) if (id !== keyless) await cluster.start(id);

      await cluster.clock.run(10_000);
      await makeLeader(cluster, keyless);
      await cluster.write("a", 10_000);

      expect(plainObjectsIn(cluster)).toEqual([]);
      expect(conditionsOf(cluster, keyless)).toMatchObject([denied]);
    },
  );
});

test.each([
  { change: "a key rotation", before: oldKey },
  { change: "turning on encryption", before: "none" },
])("every point can be restored after $change", async ({ before }) => {
  const cluster = await new ArchivedCluster(3, { archiveKey: before }).startAll();
  const index = await cluster.write("ab");
  const archiveKey = [newKey, before];

  await rollOut(cluster, archiveKey, "cde");
  const at = cluster.now;
  await cluster.clock.run(1);
  await cluster.write("f");

  expect(await cluster.restore({ archiveKey, at: index })).toBe("ab");
  expect(await cluster.restore({ archiveKey, at })).toBe("abcde");
  expect(await cluster.restore({ archiveKey })).toBe("abcdef");
  // A node that becomes the leader before its own restart doesn't have the new key yet.
  expect(cluster.reports.filter((report) => !report.endsWith("/denied"))).toEqual([]);
  expect(cluster.ids.flatMap((id) => conditionsOf(cluster, id))).toEqual([]);
  await expect(cluster.restore({ archiveKey: newKey })).rejects.toMatchObject(deniedError);
  await expect(cluster.restore({ archiveKey: before })).rejects.toMatchObject(deniedError);
});

test.each([oldKey, "none"])(
  "the previous key isn't needed once its objects expire (%#)",
  async (before) => {
    const settings = { archiveKey: before, archiveRetentionMs: 14_000 };
    const cluster = await new ArchivedCluster(1, settings).startAll();
    await cluster.write("abc");
    await restart(cluster, "n1", [newKey, before]);
    await cluster.write("defghijklmnopqrstuvwx");

    await restart(cluster, "n1", newKey);
    await cluster.write("y");
    const at = new Date(cluster.now.getTime() - 500);
    await cluster.write("z");

    const options = { archiveKey: newKey };
    expect(await verifyArchive(cluster.archive, options)).toMatchObject([{ problems: [] }]);
    expect(await cluster.restore({ ...options, at })).toBe("abcdefghijklmnopqrstuvwxy");
    expect(plainObjectsIn(cluster)).toEqual([]);
    expect(cluster.reports).toEqual([]);
  },
);

test("a rotation doesn't interrupt uploads if the leader is restarted last", async () => {
  const cluster = await new ArchivedCluster(3, { archiveKey: oldKey }).startAll();
  await makeLeader(cluster, "n3");
  const archiveKey = [newKey, oldKey];

  for (const id of cluster.ids) {
    await restart(cluster, id, archiveKey);
    await cluster.write("a", 2000);
  }

  expect(cluster.reports).toEqual([]);
  expect(await cluster.restore({ archiveKey })).toBe("aaa");
});

test.each([true, false])(
  "a node with a retired key doesn't upload (markers: %s)",
  async (hasMarkers) => {
    const cluster = await new ArchivedCluster(3, { archiveKey: oldKey }).startAll();
    await restart(cluster, "n1", [newKey, oldKey]);
    await makeLeader(cluster, "n1");
    await cluster.write("a");
    if (!hasMarkers) for (const key of markersIn(cluster)) cluster.objects.delete(key);

    await makeLeader(cluster, "n2");
    const before = new Map(cluster.objects);
    await cluster.write("b", 10_000);

    expect(cluster.objects).toEqual(before);
    expect(conditionsOf(cluster, "n2")).toMatchObject([denied]);
  },
);

test("a rotation can be rolled back, and encryption can be turned off", async () => {
  const cluster = await new ArchivedCluster(1, { archiveKey: oldKey }).startAll();
  const lists = [
    [newKey, oldKey],
    [oldKey, newKey],
    ["none", oldKey, newKey],
  ];

  for (const archiveKey of lists) {
    await restart(cluster, "n1", archiveKey);
    await cluster.write("ab");
  }

  expect(markersIn(cluster)).toHaveLength(3);
  expect(await cluster.restore({ archiveKey: lists.flat() })).toBe("ababab");
  expect(cluster.reports).toEqual([]);
});

test("an unencrypted archive can't be continued unless the key list includes none", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("a");

  await restart(cluster, "n1", newKey);
  await cluster.write("b");

  const hint = expect.stringContaining("KEY,none");
  expect(conditionsOf(cluster, "n1")).toMatchObject([{ ...denied, hint }]);
  expect(markersIn(cluster)).toEqual([]);
});

test("another cluster's nodes can't lock an archive with their key", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("a");
  const stranger = await new ArchivedCluster(1).startAll();
  const settings = { archive: cluster.archive, archiveKey: [otherKey, "none"] };

  await stranger.stop("n1");
  await stranger.start("n1", settings);
  await stranger.write("b", 10_000);
  await stranger.stop("n1");
  stranger.disks.set("n1", memoryDisk());
  await stranger.start("n1", settings);
  await stranger.clock.run(10_000);

  expect(markersIn(cluster)).toEqual([]);
});

test("a leader replaces a corrupted encrypted segment with a snapshot", async () => {
  const cluster = await new ArchivedCluster(1, { archiveKey: newKey }).startAll();
  await cluster.write("ab");
  await cluster.stop("n1");
  cluster.corrupt(cluster.keys("log").at(-1));

  await cluster.start("n1");
  await cluster.write("c", 3000);

  expect(await cluster.restore({ archiveKey: newKey })).toBe("abc");
});

test.for([undefined, "", [], "# a comment"])(
  "a node doesn't start if its key is %j",
  async (archiveKey) => {
    const cluster = new ArchivedCluster(1, { archiveKey });

    await expect(cluster.start("n1")).rejects.toMatchObject({
      code: "QUORATE_OPTIONS_INVALID",
      hint: expect.stringMatching(/key.*"none"/),
    });

    expect(cluster.disks.get("n1")).toEqual(memoryDisk());
    expect(cluster.objects.size).toBe(0);
  },
);

test("a node that never had the key doesn't upload over a damaged, unmarked archive", async () => {
  const cluster = await new ArchivedCluster(1, { archiveKey: newKey }).startAll();
  await cluster.write("abcdef");
  await cluster.loseAndRestore({ archiveKey: newKey });
  for (const key of markersIn(cluster)) cluster.objects.delete(key);
  for (const key of cluster.keys("log").slice(-3)) cluster.objects.set(key, new Uint8Array(1));

  await cluster.start("n1", { archiveKey: "none" });
  await cluster.write("g", 10_000);

  expect(plainObjectsIn(cluster)).toEqual([]);
});

test.each([
  { leader: "doesn't encrypt", before: "none", ofLeader: "none", ofFollower: newKey },
  { leader: "has a stray key", before: oldKey, ofLeader: [otherKey, oldKey], ofFollower: oldKey },
])("a follower warns if the leader $leader", async ({ before, ofLeader, ofFollower }) => {
  const cluster = await new ArchivedCluster(3, { archiveKey: before }).startAll();
  await cluster.write("a");
  await restart(cluster, "n2", ofFollower);
  await restart(cluster, "n1", ofLeader);

  await makeLeader(cluster, "n1");
  await cluster.write("b", 3000);

  expect(conditionsOf(cluster, "n2")).toMatchObject([denied]);
  expect(conditionsOf(cluster, "n1")).toEqual([]);
});

test.each([oldKey, "none"])("dropping a key too early triggers a snapshot (%#)", async (before) => {
  const cluster = await new ArchivedCluster(1, { archiveKey: before }).startAll();
  await cluster.write("ab");
  await restart(cluster, "n1", [newKey, before]);
  await cluster.write("cdef");

  await restart(cluster, "n1", newKey);
  await cluster.clock.run(5000);

  expect(await cluster.restore({ archiveKey: newKey })).toBe("abcdef");
  expect(cluster.keys("snapshots")).toHaveLength(1);
});
