// Tests recovering a new cluster from the last surviving node's data. The new cluster must reject
// the old members.
import type { StoredSnapshot } from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import {
  memoryDisk,
  memoryLogStorage,
  type MemoryDisk,
  memorySnapshotStore,
} from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import {
  clusterDataFromSnapshot,
  readClusterData,
  type Stores,
  writeNewCluster,
} from "../../src/index.ts";
import { membersOf, TestCluster, type TestNode, word, WordList } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

function storesOn(disk: MemoryDisk | undefined): Stores {
  return { storage: memoryLogStorage(disk), snapshots: memorySnapshotStore(disk) };
}

const initialVoterOf = (nodeId: string) => ({ cluster: "words-2", id: nodeId, commands: [] });

async function write(node: TestNode, count: number): Promise<void> {
  for (let at = 0; at < count; at += 1) {
    const written = node.propose(word(`word ${at}`));
    await cluster.clock.run(20);
    await written;
  }
}

/** Commits `count` words on a three-node cluster, stops it and returns a follower's ID. */
async function survivorOf(count: number, everyEntries = 1000): Promise<string> {
  cluster = new TestCluster(3);
  for (const id of cluster.ids) {
    const store = memorySnapshotStore(cluster.disks.get(id));
    await cluster.start(id, { snapshots: { store, everyEntries, retainEntries: 2 } });
  }
  const leader = await cluster.elect();
  await write(cluster.node(leader), count);
  await cluster.clock.run(100);
  for (const id of cluster.ids) await cluster.node(id).close();
  return cluster.ids.find((id) => id !== leader) ?? "";
}

/** Starts the new cluster's only member, and returns its state machine once it's the leader. */
async function restart(id: string, disk: MemoryDisk): Promise<WordList> {
  const stateMachine = new WordList();
  const restoredOptions = {
    cluster: "words-2",
    members: membersOf([id]),
    storage: memoryLogStorage(disk),
    snapshots: { store: memorySnapshotStore(disk) },
    stateMachine,
  };
  await cluster.start(id, restoredOptions);
  await cluster.elect();
  await cluster.clock.run(50);
  return stateMachine;
}

const all = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => `word ${at}`);

test.each([
  { what: "only a log", everyEntries: 1000 },
  { what: "a snapshot and later entries", everyEntries: 10 },
])(
  "the only survivor of three nodes continues alone with all its data: $what",
  async ({ everyEntries }) => {
    const id = await survivorOf(25, everyEntries);
    const before = structuredClone(cluster.disks.get(id));
    const target = memoryDisk();
    const beginning = await readClusterData(storesOn(cluster.disks.get(id)));
    expect(beginning.configuration.voters.toSorted()).toEqual(cluster.ids);
    const initialVoter = { ...initialVoterOf(id), address: "host:1" };
    const bootstrapped = await writeNewCluster(beginning, initialVoter, storesOn(target));
    expect(bootstrapped).toMatchObject({
      index: beginning.last.index + 1,
      term: beginning.term + 1,
    });
    expect(cluster.disks.get(id), "the old disk").toEqual(before);
    expect((await restart(id, target)).words).toEqual(all(25));
    const { configuration } = cluster.node(id).currentStatus();
    expect(configuration).toMatchObject({
      voters: [id],
      learners: [],
      records: [{ id, address: "host:1" }],
    });
    await write(cluster.node(id), 1);
  },
);

test("an entry that never reached a majority is applied in the new cluster", async () => {
  cluster = await TestCluster.started(3);
  const leader = await cluster.elect();
  cluster.isolate(leader);
  const lost = rejectionOf(cluster.node(leader).propose(word("never committed")));
  await cluster.clock.run(10);
  for (const id of cluster.ids) await cluster.node(id).close();
  expect(await lost).toMatchObject({ outcome: "unknown" });
  const target = memoryDisk();
  const beginning = await readClusterData(storesOn(cluster.disks.get(leader)));
  await writeNewCluster(beginning, initialVoterOf(leader), storesOn(target));
  expect((await restart(leader, target)).words).toEqual(["never committed"]);
});

test("the recovered store can't join the old cluster, nor old members the new one", async () => {
  const id = await survivorOf(3);
  const target = memoryDisk();
  const beginning = await readClusterData(storesOn(cluster.disks.get(id)));
  await writeNewCluster(beginning, initialVoterOf(id), storesOn(target));
  const asOld = cluster.start(id, { storage: memoryLogStorage(target) });
  expect(await rejectionOf(asOld)).toMatchObject({ code: "QUORATE_CLUSTER_MISMATCH" });
  await restart(id, target);
  for (const other of cluster.ids.filter((one) => one !== id)) {
    const store = memorySnapshotStore(cluster.disks.get(other));
    await cluster.start(other, { snapshots: { store } });
  }
  await cluster.clock.run(1_000);
  expect(cluster.node(id).currentStatus()).toMatchObject({
    role: "leader",
    configuration: { voters: [id] },
  });
});

test("a new cluster can be created from just a snapshot", async () => {
  cluster = new TestCluster(1);
  const bytes = word(all(4).join("\n"));
  const configuration = { voters: ["a", "b"], learners: [] };
  const details = { clusterId: "c1", index: 40, term: 7, configuration, sizeBytes: bytes.length };
  const target = memoryDisk();
  const chunks = async function* (): AsyncIterable<Uint8Array> {
    yield bytes;
  };
  const begin = (snapshot: StoredSnapshot, disk: MemoryDisk): ReturnType<typeof writeNewCluster> =>
    writeNewCluster(
      clusterDataFromSnapshot({ snapshot, chunks }),
      initialVoterOf("n1"),
      storesOn(disk),
    );
  const rotten = await rejectionOf(begin({ ...details, checksum: crc32(bytes) + 1 }, memoryDisk()));
  expect(rotten).toMatchObject({ code: "QUORATE_SNAPSHOT_CORRUPT" });
  expect(await begin({ ...details, checksum: crc32(bytes) }, target)).toMatchObject({
    index: 41,
    term: 8,
  });
  expect((await restart("n1", target)).words).toEqual(all(4));
});

test("an empty source store and a non-empty target store are both rejected", async () => {
  const id = await survivorOf(1);
  expect(await rejectionOf(readClusterData(storesOn(memoryDisk())))).toMatchObject({
    code: "QUORATE_ARGUMENT_INVALID",
    hint: expect.stringContaining("existing node's data directory"),
  });
  const beginning = await readClusterData(storesOn(cluster.disks.get(id)));
  const onto = writeNewCluster(beginning, initialVoterOf(id), storesOn(cluster.disks.get("n3")));
  expect(await rejectionOf(onto)).toMatchObject({
    code: "QUORATE_STORAGE_REJECTED",
    details: { reason: "alreadyInitialised" },
  });
});
