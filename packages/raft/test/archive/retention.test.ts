// Tests that archive retention only deletes objects that aren't needed to restore a point within
// the retention period.
import { expect, test } from "vitest";
import { verifyArchive } from "../../src/index.ts";
import { ArchivedCluster, YEAR_MS } from "../support/archived-cluster.ts";

const alphabet = "abcdefghijklmnopqrstuvwxyz";
const started = () => new ArchivedCluster(1, { archiveRetentionMs: 14_000 }).startAll();

test("old restore points expire, while those within the retention period are kept", async () => {
  const cluster = await started();

  await cluster.write(alphabet);

  const at = new Date(cluster.now.getTime() - 14_000);
  expect(await cluster.restore({ at })).toBe("abcdefghijklm");
  await expect(cluster.restore({ at: 5 })).rejects.toThrow("outside the archive's restorable");
});

test("witness objects never expire and aren't mistaken for a cluster", async () => {
  const cluster = await started();
  await cluster.write("a");
  const clusterId = cluster.keys("log")[0]?.split("/")[0];
  const key = `witness/${clusterId}/1-ticket/open`;
  cluster.objects.set(key, new Uint8Array());

  await cluster.write("bcdefgh");
  await cluster.clock.run(30_000);

  await expect(cluster.restore({ at: 3 })).rejects.toThrow("outside the archive's restorable");
  expect(cluster.objects.has(key)).toBe(true);
  expect(await verifyArchive(cluster.archive)).toHaveLength(1);
});

test("the latest state of an idle cluster never expires", async () => {
  const cluster = await started();
  await cluster.write("abcdefgh");

  await cluster.clock.run(100_000);

  expect(cluster.keys("snapshots")).toHaveLength(1);
  expect(await cluster.restore()).toBe("abcdefgh");
});

test.each([YEAR_MS, -YEAR_MS])("a clock jump of %i ms expires nothing", async (jumpMs) => {
  const cluster = await started();
  await cluster.write("abcde");

  cluster.clock.moveWallTime(jumpMs);
  await cluster.write("fghi");
  cluster.clock.moveWallTime(-jumpMs);
  const index = await cluster.write("jklm");

  expect(await cluster.periods()).toEqual([[1, index]]);
});

test("objects expire even if no leader lasts for a whole retention period", async () => {
  const cluster = await started();

  for (let run = 0; run < 5; run += 1) {
    await cluster.write("abcdef");
    await cluster.stop("n1");
    await cluster.start("n1");
  }

  await expect(cluster.restore({ at: 2 })).rejects.toThrow("outside the archive's restorable");
});

test("the archive is intact before each deletion, so a crash can't damage it", async () => {
  const cluster = await started();
  const problems: (readonly string[] | undefined)[] = [];
  cluster.before = async (action) => {
    if (action === "delete") problems.push((await verifyArchive(cluster.archive))[0]?.problems);
  };

  await cluster.write(alphabet);

  expect(problems.length).toBeGreaterThan(5);
  expect(problems.flat()).toEqual([]);
});

test("older objects aren't deleted if the snapshot that replaces them is corrupted", async () => {
  const cluster = await started();
  await cluster.write("abcdefgh");
  await cluster.clock.run(4000);
  for (const key of cluster.keys("snapshots")) cluster.corrupt(key);
  const keys = [...cluster.objects.keys()];

  await cluster.clock.run(60_000);

  expect([...cluster.objects.keys()]).toEqual(keys);
  expect(cluster.reports).toEqual(["n1 QUORATE_ARCHIVE_FAILED/corrupt"]);
});

test("objects that belong to other clusters or applications are never deleted", async () => {
  const cluster = await started();
  await cluster.write("abcdefgh");
  await cluster.stop("n1");
  const keys = [...cluster.objects.keys()];
  await cluster.startUnrelated();
  const foreign = `${cluster.node("n1").clusterId}/log/0000000000000001.txt`;
  cluster.objects.set(foreign, Uint8Array.of(1));

  await cluster.write(alphabet);

  expect([...cluster.objects.keys()]).toEqual(expect.arrayContaining([...keys, foreign]));
});

test("objects still expire while the archive is too full to accept a new snapshot", async () => {
  const snapshots = { everyEntries: 2, retainEntries: 0, retainBytes: 4 };
  const cluster = await new ArchivedCluster(1, {
    snapshots,
    archiveRetentionMs: 28_000,
  }).startAll();
  await cluster.write("abcdefghij");
  const capacity = cluster.objects.size;
  cluster.before = (action) => {
    if (action === "put" && cluster.objects.size >= capacity) throw new Error("no space");
  };

  await cluster.write("klmnopqr");
  await cluster.clock.run(60_000);

  expect(await cluster.restore()).toBe("abcdefghijklmnopqr");
});
