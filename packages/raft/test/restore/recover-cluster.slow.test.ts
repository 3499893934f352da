// Tests `recoverCluster` and `restoreCluster`, and the owner that's recorded with a node's data.
import { fullCodeOf } from "@quorate/contracts";
import {
  type MemoryDisk,
  memoryDisk,
  memoryLogStorage,
  memorySnapshotStore,
} from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, test, vi } from "vitest";
import {
  type DataOwner,
  readArchive,
  readClusterData,
  recoverCluster,
  type RecoveryStores,
  restoreCluster,
  writeNewCluster,
} from "../../src/index.ts";
import { newKey, useSynchronousCrypto } from "../support/archive-keys.ts";
import { ArchivedCluster } from "../support/archived-cluster.ts";
import { membersOf, WordList } from "../support/cluster.ts";

const OWNER_MISMATCH = "QUORATE_STORAGE_MISMATCH/owner";

function storesOn(disk: MemoryDisk | undefined) {
  return { storage: memoryLogStorage(disk), snapshots: { store: memorySnapshotStore(disk) } };
}

function separateStoresOn(disk: MemoryDisk | undefined) {
  return { storage: memoryLogStorage(disk), snapshots: memorySnapshotStore(disk) };
}

/**
 * Writes "abcd" under two leaders, with a snapshot in the middle. Then stops the cluster and
 * replaces every disk with an empty one.
 */
async function lostCluster(owner: DataOwner = "application") {
  const cluster = await new ArchivedCluster(3, {
    owner,
    snapshots: { retainEntries: 0 },
  }).startAll();
  const middle = await cluster.write("ab");
  for (const id of cluster.ids) await cluster.clock.settle(cluster.node(id).takeSnapshot());
  await cluster.stop(await cluster.elect());
  await cluster.write("cd");
  const survivor = cluster.disks.get(await cluster.elect());
  await cluster.clock.settle(cluster.close());
  for (const id of cluster.ids) cluster.disks.set(id, memoryDisk());
  return { cluster, survivor, middle, target: cluster.disks.get("n1") };
}

type Lost = Awaited<ReturnType<typeof lostCluster>>;

const calls = [
  {
    name: "recover",
    rebuild: ({ survivor }: Lost, into: RecoveryStores, more = {}) =>
      recoverCluster({ from: storesOn(survivor), into, id: "n1", ...more }),
  },
  {
    name: "restore",
    rebuild: ({ cluster: { archive, clock } }: Lost, into: RecoveryStores, more = {}) =>
      restoreCluster({ from: archive, into, id: "n1", clock, ...more }),
  },
];

async function lettersIn(cluster: ArchivedCluster): Promise<string> {
  const leader = await cluster.leader();
  const { result } = await cluster.clock.settle(leader.query("all"));
  return result.join("");
}

describe.each(calls)("$name", ({ name, rebuild }) => {
  test("creates a one-node cluster with the old state and a new ID", async () => {
    const lost = await lostCluster();
    const old = await readClusterData(separateStoresOn(lost.survivor));
    const created = await rebuild(lost, storesOn(lost.target), { address: "host:1" });
    const node = await lost.cluster.start("n1");
    expect(await lettersIn(lost.cluster)).toBe("abcd");
    expect(created).toEqual({ cluster: "words", clusterId: node.clusterId, last: old.last });
    expect(created.clusterId).not.toBe(old.clusterId);
    expect(node.currentStatus().configuration).toMatchObject({
      voters: ["n1"],
      records: [{ address: '{"peer":"host:1"}' }],
    });
  });

  test("empty nodes that start first wait for the new node instead of bootstrapping", async () => {
    const lost = await lostCluster();
    const { cluster } = lost;
    const { clusterId } = await rebuild(lost, storesOn(lost.target));
    const empty = await cluster.start("n2", { archive: undefined });
    await cluster.start("n3", { archive: undefined });
    await cluster.clock.run(10_000);
    const first = await cluster.start("n1");
    await cluster.elect();
    await cluster.clock.settle(first.changeMembership([{ type: "addLearner", id: "n2" }]));
    await cluster.clock.run(2000);
    expect(empty.clusterId).toBe(clusterId);
    expect(cluster.node("n3").clusterId).toBeUndefined();
  });

  test("keeps the owner, so that Quorate can't start on the result", async () => {
    const lost = await lostCluster();
    await rebuild(lost, storesOn(lost.target));
    const error = await rejectionOf(lost.cluster.start("n1", { owner: "quorate" }));
    expect(fullCodeOf(error)).toBe(OWNER_MISMATCH);
  });

  test("refuses Quorate's data, names the command and writes nothing", async () => {
    const lost = await lostCluster("quorate");
    expect(await rejectionOf(rebuild(lost, storesOn(lost.target)))).toMatchObject({
      details: { reason: "owner", owner: "quorate" },
      hint: expect.stringContaining(`quorate ${name}`),
    });
    expect(lost.target).toEqual(memoryDisk());
  });

  test("refuses a target that's in use, and leaves it unchanged", async () => {
    const lost = await lostCluster();
    await rebuild(lost, storesOn(lost.target));
    const before = structuredClone(lost.target);
    const error = await rejectionOf(rebuild(lost, storesOn(lost.target)));
    expect(fullCodeOf(error)).toBe("QUORATE_STORAGE_REJECTED/alreadyInitialised");
    expect(lost.target).toEqual(before);
  });

  test("a target whose very first copy failed can't start as an empty node", async () => {
    const lost = await lostCluster();
    const into = storesOn(lost.target);
    const failure = new Error("the disk is full");
    vi.spyOn(into.snapshots.store, "create").mockRejectedValue(failure);
    vi.spyOn(into.storage, "write").mockRejectedValue(failure);
    expect(await rejectionOf(rebuild(lost, into))).toBe(failure);
    expect(fullCodeOf(await rejectionOf(lost.cluster.start("n1")))).toBe("QUORATE_LOG_CORRUPT");
    await rebuild(lost, storesOn(lost.target));
    await lost.cluster.start("n1");
    expect(await lettersIn(lost.cluster)).toBe("abcd");
  });

  test.each([{ id: "" }, { address: 7100 }, { adress: "host:1" }, { from: "./data" }])(
    "rejects %o, and closes the stores even if one of them fails to close",
    async (mistake) => {
      const lost = await lostCluster();
      const into = storesOn(lost.target);
      vi.spyOn(into.snapshots.store, "close").mockRejectedValue(new Error("can't close"));
      const close = vi.spyOn(into.storage, "close");
      const error = await rejectionOf(rebuild(lost, into, mistake));
      expect(fullCodeOf(error)).toBe("QUORATE_ARGUMENT_INVALID");
      expect(close).toHaveBeenCalledOnce();
    },
  );
});

test.each([recoverCluster, restoreCluster])("%o rejects missing options", async (call) => {
  const error = await rejectionOf(Reflect.apply(call, undefined, []));
  expect(fullCodeOf(error)).toBe("QUORATE_ARGUMENT_INVALID");
});

test("a restore stops at the index in `at`", async () => {
  const { cluster, target, middle } = await lostCluster();
  await restoreCluster({ from: cluster.archive, into: storesOn(target), id: "n1", at: middle });
  await cluster.start("n1");
  expect(await lettersIn(cluster)).toBe("ab");
});

test("a restore from an encrypted archive needs `archiveKey`", async () => {
  useSynchronousCrypto();
  const cluster = await new ArchivedCluster(1, { archiveKey: newKey }).startAll();
  await cluster.write("ab");
  await cluster.stop("n1");
  const target = memoryDisk();
  cluster.disks.set("n1", target);
  const options = () => ({ from: cluster.archive, into: storesOn(target), id: "n1" });
  const error = await rejectionOf(restoreCluster(options()));
  expect(fullCodeOf(error)).toBe("QUORATE_ARCHIVE_FAILED/denied");
  await restoreCluster({ ...options(), archiveKey: newKey });
  await cluster.start("n1");
  expect(await lettersIn(cluster)).toBe("ab");
});

test("a recovery closes all four stores and doesn't change the survivor", async () => {
  const { survivor, target } = await lostCluster();
  const before = structuredClone(survivor);
  const [from, into] = [storesOn(survivor), storesOn(target)];
  const stores = [from.storage, from.snapshots.store, into.storage, into.snapshots.store];
  const closes = stores.map((store) => vi.spyOn(store, "close"));
  await recoverCluster({ from, into, id: "n1" });
  expect(closes.map(({ mock }) => mock.calls.length)).toEqual([1, 1, 1, 1]);
  expect(survivor).toEqual(before);
});

test("a node without a snapshot store is recovered from its log storage alone", async () => {
  const cluster = new ArchivedCluster(1);
  const options = () => ({ stateMachine: new WordList(), snapshots: undefined as never });
  await cluster.start("n1", options());
  await cluster.write("ab");
  await cluster.stop("n1");
  const from = cluster.storage("n1");
  cluster.disks.set("n1", memoryDisk());
  await recoverCluster({ from, into: cluster.storage("n1"), id: "n1" });
  await cluster.start("n1", options());
  expect(await lettersIn(cluster)).toBe("ab");
});

test("a forgotten or shared store is an invalid argument, not corruption", async () => {
  const { survivor, target } = await lostCluster();
  const shared = storesOn(survivor);
  const mistakes = [
    { option: "from", from: memoryLogStorage(survivor), into: storesOn(target) },
    { option: "into", from: storesOn(survivor), into: memoryLogStorage(target) },
    { option: "into", from: shared, into: { ...storesOn(target), snapshots: shared.snapshots } },
  ];
  for (const { option, ...stores } of mistakes) {
    expect(await rejectionOf(recoverCluster({ ...stores, id: "n1" }))).toMatchObject({
      code: "QUORATE_ARGUMENT_INVALID",
      details: { option },
    });
  }
  expect(target).toEqual(memoryDisk());
});

describe("the recorded owner", () => {
  test.each([
    ["application", "quorate"],
    ["quorate", "application"],
  ] as const)("%s data is left unchanged by a node started as %s", async (owner, other) => {
    const { cluster, survivor = memoryDisk() } = await lostCluster(owner);
    const { identity } = await readClusterData(separateStoresOn(survivor));
    const id = identity?.nodeId ?? "";
    cluster.disks.set(id, survivor);
    const before = structuredClone(survivor);
    expect(await rejectionOf(cluster.start(id, { owner: other }))).toMatchObject({
      code: "QUORATE_STORAGE_MISMATCH",
      details: { reason: "owner", owner },
    });
    expect(survivor).toEqual(before);
  });

  test("isn't fixed until the store has an entry", async () => {
    const cluster = new ArchivedCluster(1);
    await cluster.start("n1", { owner: "quorate", members: membersOf(["n1", "n2"]) });
    await cluster.stop("n1");
    await cluster.start("n1");
    await cluster.write("a");
    await cluster.stop("n1");
    const data = await readClusterData(separateStoresOn(cluster.disks.get("n1")));
    expect(data.owner).toBe("application");
  });

  test("is recorded by the first start if it was unknown, and isn't guessed before", async () => {
    const { cluster, target } = await lostCluster();
    await cluster.loseAndRestore({}, { owner: undefined });
    const recover = () =>
      recoverCluster({ from: storesOn(cluster.disks.get("n1")), into: storesOn(target), id: "n1" });
    expect(fullCodeOf(await rejectionOf(recover()))).toBe(OWNER_MISMATCH);
    await cluster.start("n1");
    await cluster.stop("n1");
    await expect(recover()).resolves.toMatchObject({ cluster: "words" });
  });

  test("stops `writeNewCluster` from rebuilding Quorate's data without a command", async () => {
    const { cluster, target } = await lostCluster("quorate");
    const data = await readArchive(cluster.archive);
    const voter = { cluster: "words", id: "n1", commands: [] };
    const error = await rejectionOf(writeNewCluster(data, voter, separateStoresOn(target)));
    expect(fullCodeOf(error)).toBe(OWNER_MISMATCH);
  });
});
