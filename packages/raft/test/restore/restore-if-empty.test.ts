// A node that has lost its disk, and starts with the option `restoreIfEmpty`.

import { fullCodeOf, type LogStorage } from "@quorate/contracts";
import { memoryDisk, memorySnapshotStore } from "@quorate/memory";
import { expect, test } from "vitest";
import { readClusterData } from "../../src/index.ts";
import { ArchivedCluster } from "../support/archived-cluster.ts";
import { membersOf, type TestOptions } from "../support/cluster.ts";

const unfinished = "QUORATE_NOT_RESTORABLE/unfinished";

/** Starts the node, and returns its letters or the code of its error. */
async function outcomeOf(cluster: ArchivedCluster, options: TestOptions = {}): Promise<string> {
  try {
    await cluster.clock.settle(cluster.start("n1", { restoreIfEmpty: true, ...options }));
  } catch (error) {
    return fullCodeOf(error);
  }
  const leader = await cluster.leader();
  const { result } = await cluster.clock.settle(leader.query("all"));
  return result.join("");
}

async function loseDisk(cluster: ArchivedCluster): Promise<void> {
  await cluster.stop("n1");
  cluster.disks.set("n1", memoryDisk());
}

/** The archive has "ab" in a snapshot, and "cd" in the log. */
async function lostCluster(): Promise<ArchivedCluster> {
  const cluster = new ArchivedCluster(1, { snapshots: { retainEntries: 0 } });
  const node = await cluster.start("n1", { archive: undefined });
  await cluster.write("ab", 0);
  await cluster.clock.settle(node.takeSnapshot());
  await cluster.stop("n1");
  await cluster.startAll();
  await cluster.clock.run(1000);
  await cluster.write("cd");
  await loseDisk(cluster);
  return cluster;
}

/** Returns a storage that calls `before` ahead of each change. */
function watched(cluster: ArchivedCluster, before: () => void): LogStorage {
  return new Proxy(cluster.storage("n1"), {
    get(storage, name) {
      const value = Reflect.get(storage, name);
      if (typeof value !== "function") return value;
      return (...args: unknown[]) => {
        if (/^(write|compact|initialise)/.test(String(name))) before();
        return value.apply(storage, args);
      };
    },
  });
}

function crashing(cluster: ArchivedCluster, atChange: number): LogStorage {
  let changes = 0;
  return watched(cluster, () => {
    changes += 1;
    if (changes === atChange) throw Object.assign(new Error("killed"), { code: "KILLED" });
  });
}

test("a node begins anew with an empty archive, and returns after each loss", async () => {
  const cluster = new ArchivedCluster(1);
  const outcomes = [await outcomeOf(cluster)];
  for (const letter of "abc") {
    await cluster.write(letter);
    await loseDisk(cluster);
    outcomes.push(await outcomeOf(cluster));
  }
  expect(outcomes).toEqual(["", "a", "ab", "abc"]);
});

test("a node with data keeps it, and does not wait for the archive", async () => {
  const cluster = await lostCluster();
  await outcomeOf(cluster);
  cluster.isAway = true;
  await cluster.write("e");
  await cluster.stop("n1");
  expect(await outcomeOf(cluster)).toBe("abcde");
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])("a crash at change %i leads to a retry", async (change) => {
  const cluster = await lostCluster();
  expect(await outcomeOf(cluster, { storage: crashing(cluster, change) })).toBe("KILLED");
  expect(await outcomeOf(cluster)).toBe("abcd");
});

test("an unfinished restore is neither served nor recovered", async () => {
  const cluster = await lostCluster();
  await outcomeOf(cluster, { storage: crashing(cluster, 7) });
  expect(await outcomeOf(cluster, { restoreIfEmpty: false })).toBe(unfinished);
  cluster.objects.clear();
  expect(await outcomeOf(cluster)).toBe("QUORATE_NOT_RESTORABLE/empty");
  const snapshots = memorySnapshotStore(cluster.disks.get("n1"));
  const reading = readClusterData({ storage: cluster.storage("n1"), snapshots });
  expect(await reading.catch(fullCodeOf)).toBe(unfinished);
});

test("an unfinished restore is not mixed with another archive", async () => {
  const cluster = await lostCluster();
  await outcomeOf(cluster, { storage: crashing(cluster, 7) });
  const other = await new ArchivedCluster(1).startAll();
  await other.write("wxyz");
  expect(await outcomeOf(cluster, { archive: other.archive })).toBe(unfinished);
});

test("a store in which a node has waited counts as empty", async () => {
  const cluster = await lostCluster();
  await cluster.start("n1", { members: membersOf(["n1", "n2"]) });
  await cluster.clock.run(1000);
  await cluster.stop("n1");
  expect(await outcomeOf(cluster)).toBe("abcd");
});

test.each([0, 4, 5, 7])("an outage from change %i on is reported and outlasted", async (change) => {
  const cluster = await lostCluster();
  const { clock } = cluster;
  const endMs = clock.now() + 60_000;
  let changes = 0;
  cluster.before = () => {
    if (changes >= change && clock.now() < endMs) throw new Error("connection refused");
  };
  const storage = watched(cluster, () => void (changes += 1));
  expect(await outcomeOf(cluster, { storage })).toBe("abcd");
  expect(cluster.reports).toEqual(["n1 QUORATE_ARCHIVE_FAILED/unreachable"]);
});

test.each(["watch", "download"])("an archive that grows during the %s is refused", async (step) => {
  const cluster = await lostCluster();
  const key = cluster.keys("log").at(-1) ?? "";
  const content = cluster.objects.get(key) ?? new Uint8Array(0);
  const upload = () => void cluster.objects.set(key, content);
  cluster.objects.delete(key);
  if (step === "watch") cluster.clock.schedule(cluster.clock.now() + 20_000, upload);
  const storage = step === "watch" ? crashing(cluster, 1) : watched(cluster, upload);
  const options = { storage, archiveIntervalMs: 10_000 };
  expect(await outcomeOf(cluster, options)).toBe("QUORATE_NOT_RESTORABLE/growing");
  expect(await outcomeOf(cluster)).toBe("abcd");
});

test.each(["log", "snapshots"] as const)("damage in the folder %s is refused", async (folder) => {
  const cluster = await lostCluster();
  cluster.corrupt(cluster.keys(folder).at(-1));
  expect(await outcomeOf(cluster)).toBe("QUORATE_NOT_RESTORABLE/damaged");
});

test("a fork is refused", async () => {
  const cluster = await new ArchivedCluster(1).startAll();
  await cluster.write("a");
  const successor = new ArchivedCluster(1);
  await outcomeOf(successor, { archive: cluster.archive, random: () => 0.5 });
  await successor.write("x");
  await cluster.write("b");
  await loseDisk(cluster);
  expect(await outcomeOf(cluster)).toBe("QUORATE_NOT_RESTORABLE/severalClusters");
});

test.each<[TestOptions, string]>([
  [{ cluster: "staging" }, "QUORATE_CLUSTER_MISMATCH"],
  [{ archive: undefined }, "QUORATE_OPTIONS_INVALID"],
  [{ members: membersOf(["n1", "n2"]) }, "QUORATE_OPTIONS_INVALID"],
])("the mistake %o is rejected, and can be corrected", async (options, code) => {
  const cluster = await lostCluster();
  expect(await outcomeOf(cluster, options)).toBe(code);
  expect(await outcomeOf(cluster)).toBe("abcd");
});
