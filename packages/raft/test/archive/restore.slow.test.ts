// Tests that a restore either reaches exactly the requested index or time, or fails with an error
// that lists the points it could restore instead.
import { memoryDisk } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, test } from "vitest";
import { Timeline } from "../../src/archive/upload/timeline.ts";
import { listArchive, readArchive, verifyArchive } from "../../src/index.ts";
import { ArchivedCluster, YEAR_MS } from "../support/archived-cluster.ts";

/**
 * Builds the expected error for `reason`, with one suggested choice ending at each of `indexes`.
 */
function rejection(reason: string, ...indexes: readonly number[]) {
  const choices = indexes.map((index) => ({ to: { index } }));
  return { code: "QUORATE_NOT_RESTORABLE", details: { reason, choices } };
}

/** Starts a cluster and archives each letter in its own segment. The first letter gets index 2. */
async function archived(letters: string, archiveRetentionMs?: number) {
  const cluster = await new ArchivedCluster(1, { archiveRetentionMs }).startAll();
  await cluster.write(letters);
  return cluster;
}

test("restores the state at any index, whether or not a snapshot precedes it", async () => {
  const cluster = await archived("abcdefgh", 21_000);

  const states = await Promise.all([1, 2, 4, 5, 6, 7, 9].map((at) => cluster.restore({ at })));

  expect(cluster.keys("snapshots")).not.toEqual([]);
  expect(states).toEqual(["", "a", "abc", "abcd", "abcde", "abcdef", "abcdefgh"]);
});

test("a point-in-time restore distinguishes writes that are one millisecond apart", async () => {
  const cluster = await archived("a");
  const index = await cluster.write("b", 0);
  const at = cluster.now;
  await cluster.clock.run(1);
  await cluster.write("c");

  const data = await readArchive(cluster.archive, { at });

  expect(data).toMatchObject({ last: { index }, timeMs: at.getTime(), cluster: "words" });
  expect(await cluster.restore({ at })).toBe("ab");
});

test("restoring to a time when the cluster was down gives its state at shutdown", async () => {
  const cluster = await archived("ab");
  await cluster.stop("n1");
  await cluster.clock.run(60_000);
  const at = cluster.now;
  await cluster.clock.run(60_000);
  await cluster.start("n1");
  await cluster.write("c");

  expect(await cluster.restore({ at })).toBe("ab");
});

test.each([0, 4, new Date(0), new Date("2028-01-01")])("%s is outside the archive", async (at) => {
  const cluster = await archived("ab");

  await expect(cluster.restore({ at })).rejects.toMatchObject(rejection("outside", 3));
});

test.each([
  { jumpMs: YEAR_MS, choices: [2, 4] },
  { jumpMs: -YEAR_MS, choices: [4, 6] },
])("a clock error of $jumpMs ms makes a time ambiguous", async ({ jumpMs, choices }) => {
  const cluster = await archived("a");
  const writeWithClock = async (letter: string, offsetMs: number) => {
    cluster.clock.moveWallTime(offsetMs);
    await cluster.write(letter, 10);
    cluster.clock.moveWallTime(-offsetMs);
  };
  await writeWithClock("b", Math.max(0, jumpMs));
  const at = cluster.now;
  await cluster.write("cd", 10);
  await writeWithClock("e", Math.min(0, jumpMs));
  await cluster.write("f");

  await expect(cluster.restore({ at })).rejects.toMatchObject(
    rejection("ambiguousTime", ...choices),
  );
  expect(await cluster.restore()).toBe("abcdef");
});

test("a time is ambiguous if a restart lost the timestamps of the entries around it", async () => {
  const cluster = await archived("a");
  cluster.isAway = true;
  await cluster.write("bc");
  const at = cluster.now;
  await cluster.write("de");
  await cluster.stop("n1");
  cluster.isAway = false;
  await cluster.start("n1");
  await cluster.clock.run(2000);

  await expect(cluster.restore({ at })).rejects.toMatchObject(rejection("ambiguousTime", 2, 6));
});

test("a long outage makes timestamps coarser, but never earlier than the commit", () => {
  const { clock } = new ArchivedCluster(0);
  const timeline = new Timeline(clock, () => clock.now());
  for (let index = 1; index <= 60_000; index += 1) {
    clock.skip(1);
    timeline.onCurrent();
    timeline.onCommitted(index);
  }

  const times = timeline.between({ firstIndex: 1, lastIndex: 60_000 });

  expect(times.length).toBeLessThan(50_000);
  expect(times.filter(([index, atMs]) => atMs !== index)).toEqual([]);
  expect(times[1]).toEqual([15, 15, 7]);
});

test("a missing segment fails the restore instead of silently truncating it", async () => {
  const cluster = await archived("abcd");

  cluster.objects.delete(cluster.keys("log")[2] ?? "");

  await expect(cluster.restore()).rejects.toMatchObject(rejection("damaged", 2));
  expect(await listArchive(cluster.archive)).toMatchObject([
    { problems: [expect.stringContaining("entries 3 to 3")] },
  ]);
  expect(await cluster.restore({ at: 2 })).toBe("a");
});

test("detects any changed byte, truncation or trailing data in a segment", async () => {
  const cluster = await archived("a");
  const [, key = ""] = cluster.keys("log");
  const [other = new Uint8Array(0), intact = other] = cluster.objects.values();
  const variants = [
    ...Array.from(intact, (byte, at) => intact.with(at, byte ^ 4)),
    ...Array.from(intact, (_, at) => intact.subarray(0, at)),
    Uint8Array.of(...intact, 0),
    other,
  ];

  for (const variant of variants) {
    cluster.objects.set(key, variant);
    expect(await rejectionOf(cluster.restore())).toMatchObject(rejection("damaged", 1));
  }
});

test("a restore falls back to earlier objects once a corrupted snapshot is deleted", async () => {
  const cluster = await archived("abcdefgh", 21_000);
  const key = cluster.keys("snapshots").at(-1) ?? "";
  cluster.corrupt(key);
  await expect(cluster.restore()).rejects.toMatchObject(rejection("damaged", 9));
  expect(await verifyArchive(cluster.archive)).toMatchObject([
    { problems: [expect.stringContaining(key)] },
  ]);

  cluster.objects.delete(key);

  expect(await cluster.restore()).toBe("abcdefgh");
});

test("a restore requires a cluster ID if the archive holds unrelated clusters", async () => {
  const cluster = await archived("ab");
  const { clusterId } = cluster.node("n1");
  await cluster.startUnrelated();
  await cluster.write("x");

  await expect(cluster.restore()).rejects.toMatchObject(rejection("severalClusters", 3, 2));
  await expect(cluster.restore({ clusterId: "../x" })).rejects.toMatchObject(
    rejection("empty", 3, 2),
  );
  expect(await cluster.restore({ clusterId })).toBe("ab");
});

test("a restore never mixes the histories of a cluster and a copy of its disk", async () => {
  const cluster = await archived("ab");
  const copy = new ArchivedCluster(1, { archive: cluster.archive });
  copy.disks.set("n1", structuredClone(cluster.disks.get("n1")) ?? memoryDisk());
  await copy.startAll();
  await copy.write("xyz");
  await cluster.write("c");

  await expect(cluster.restore()).rejects.toMatchObject(rejection("diverged", 3));
  expect(await cluster.restore({ at: 3 })).toBe("ab");
});

test("a restore's progress ends at 100%", async () => {
  const cluster = await archived("abcdefgh", 21_000);
  const shares: number[] = [];

  await cluster.restore({ onProgress: (now) => shares.push(now.doneBytes / now.totalBytes) });

  expect(shares.at(-1)).toBe(1);
});

test("a bad write that was backdated by a slow clock isn't silently restored", async () => {
  const cluster = await archived("ab");
  const at = cluster.now;
  cluster.clock.moveWallTime(-30_000);
  await cluster.write("Xc", 60_000);

  await expect(cluster.restore({ at })).rejects.toMatchObject(rejection("ambiguousTime", 3, 4));
});

test("a write that was postdated by a fast clock isn't silently omitted", async () => {
  const cluster = await archived("a");
  cluster.clock.moveWallTime(YEAR_MS);
  await cluster.write("b");
  cluster.clock.moveWallTime(-YEAR_MS);
  const at = cluster.now;
  await cluster.clock.run(1000);
  await cluster.write("cd");

  await expect(cluster.restore({ at })).rejects.toMatchObject(rejection("ambiguousTime", 2, 3));
});

test("a segment that one listing of a live archive misses isn't treated as lost", async () => {
  const cluster = await archived("abcd");
  const missed = new Set(cluster.keys("log").slice(2, 3));
  const list: typeof cluster.archive.list = async function* (folder, options) {
    for await (const object of cluster.archive.list(folder, options)) {
      if (!missed.delete(object.key)) yield object;
    }
  };

  const { last } = await readArchive({ ...cluster.archive, list });

  expect(last.index).toBe(5);
});

test("a restore only lists the segments near its target", async () => {
  const cluster = await archived("a".repeat(70), 140_000);
  const time = cluster.now;
  await cluster.write("b".repeat(75));

  for (const at of [undefined, 70, time]) {
    const listed = new Set<string>();
    const list: typeof cluster.archive.list = async function* (folder, options) {
      for await (const object of cluster.archive.list(folder, options)) {
        listed.add(object.key);
        yield object;
      }
    };
    await readArchive({ ...cluster.archive, list }, { at });
    // Snapshots are 21 segments apart. Restoring to a time has to list three snapshot intervals
    // plus the latest one, so it gets a higher limit.
    expect(listed.size).toBeLessThan(at === time ? 100 : 40);
  }
});

test("a clock that ran ahead across many snapshots still makes a time ambiguous", async () => {
  const cluster = await archived("a", 70_000);
  cluster.clock.moveWallTime(YEAR_MS);
  await cluster.write("b".repeat(40));
  cluster.clock.moveWallTime(-YEAR_MS);
  const at = cluster.now;
  await cluster.clock.run(1000);
  await cluster.write("cd");

  await expect(cluster.restore({ at })).rejects.toMatchObject(rejection("ambiguousTime", 2, 42));
});
