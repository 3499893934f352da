// Tests that a node whose files are deleted keeps running but stops acknowledging writes and
// granting votes.
import { type LogStorage, QuorateError } from "@quorate/contracts";
import { memorySnapshotStore } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { storageLost } from "../../src/errors.ts";
import { TestCluster, word } from "../support/cluster.ts";

const loss = {
  code: "QUORATE_STORAGE_LOST",
  detail: expect.stringContaining("/data/log"),
  rejectsWrites: true,
};

async function startCluster(size: number) {
  const cluster = new TestCluster(size);
  onTestFinished(() => cluster.close());
  const disks = { lost: new Set<string>(), isFailing: false, checks: 0 };
  for (const id of cluster.ids) {
    const disk = cluster.storage(id);
    const storage: LogStorage = {
      supports: disk.supports,
      load: () => disk.load(),
      initialise: (identity) => disk.initialise(identity),
      writeMetadata: (metadata) => disk.writeMetadata(metadata),
      write: (write) => (disks.isFailing ? Promise.reject(new Error("ENOENT")) : disk.write(write)),
      read: (range) => disk.read(range),
      compact: (base) => disk.compact(base),
      close: () => disk.close(),
      findLostFile() {
        disks.checks += 1;
        return disks.lost.has(id) ? "/data/log" : undefined;
      },
    };
    await cluster.start(id, { storage });
  }
  const leaderId = await cluster.elect();
  const [followerId = ""] = cluster.ids.filter((id) => id !== leaderId);
  return { cluster, disks, leaderId, followerId, leader: cluster.node(leaderId) };
}

test("an idle sole voter reports the loss and rejects commands, but serves reads", async () => {
  const { cluster, disks, leaderId, leader } = await startCluster(1);
  disks.lost.add(leaderId);
  await cluster.clock.run(3500);

  expect(leader.currentStatus().conditions).toMatchObject([loss]);
  const rejection = await rejectionOf(leader.propose(word("late")));
  expect(rejection).toMatchObject({ code: loss.code, outcome: "none" });
  const read = leader.query("all");
  await cluster.clock.run(20);
  expect(await read).toMatchObject({ result: [], consistency: "linearizable" });
});

test("the first command after an idle second is rejected with QUORATE_STORAGE_LOST", async () => {
  const { cluster, disks, leaderId, leader } = await startCluster(1);
  disks.lost.add(leaderId);
  await cluster.clock.run(1000);

  const rejection = await cluster.clock.settle(rejectionOf(leader.propose(word("late"))));
  expect(rejection).toMatchObject({ code: loss.code, outcome: "none" });
});

test("a leader that loses its files lets a peer take over and reports the cause", async () => {
  const { cluster, disks, leaderId, followerId, leader } = await startCluster(3);
  disks.lost.add(leaderId);
  await cluster.clock.run(5000);

  const write = cluster.node(followerId).propose(word("tea"), { forward: true });
  await cluster.clock.run(200);
  expect(await write).toMatchObject({ result: 1 });
  expect(await rejectionOf(leader.propose(word("late")))).toMatchObject({ message: loss.detail });
});

test("a follower that loses its files doesn't count towards a majority", async () => {
  const { cluster, disks, followerId, leader } = await startCluster(2);
  disks.lost.add(followerId);
  await cluster.clock.run(1100);

  const write = rejectionOf(leader.propose(word("late"), { timeoutMs: 500 }));
  await cluster.clock.run(1000);
  expect(await write).toBeInstanceOf(Error);
});

test("a node that loses its files won't vote, even before its next periodic check", async () => {
  const { cluster, disks, leaderId, followerId, leader } = await startCluster(2);
  await cluster.clock.run(100);
  disks.lost.add(leaderId);
  leader.transferLeadership(followerId).catch(() => {});
  await cluster.clock.run(50);

  expect(cluster.node(followerId).currentStatus().role).toBe("candidate");
});

test("a write that fails because the files are gone doesn't stop the node", async () => {
  const { cluster, disks, leaderId, leader } = await startCluster(1);
  disks.lost.add(leaderId);
  disks.isFailing = true;
  leader.propose(word("late")).catch(() => {});
  await cluster.clock.run(20);

  expect(leader.currentStatus()).toMatchObject({ state: "running", conditions: [loss] });
});

test("writes don't trigger extra checks for lost files", async () => {
  const { cluster, disks, leader } = await startCluster(1);
  disks.checks = 0;
  for (let count = 0; count < 50; count += 1) {
    await Promise.all([leader.propose(word("tea")), cluster.clock.run(10)]);
  }

  expect(disks.checks).toBeLessThanOrEqual(1);
});

test("a busy follower notices within a second", async () => {
  const { cluster, disks, followerId, leader } = await startCluster(3);
  await cluster.clock.run(1000);
  disks.lost.add(followerId);
  await cluster.clock.settle(leader.propose(word("tea")));

  expect(cluster.node(followerId).currentStatus().conditions).toMatchObject([loss]);
});

test("a busy leader checks again exactly a second after its last check", async () => {
  const { cluster, disks, leaderId, leader } = await startCluster(1);
  await cluster.clock.run(1000);
  await cluster.clock.settle(leader.propose(word("tea")));
  disks.lost.add(leaderId);
  await cluster.clock.run(999);
  await cluster.clock.settle(leader.propose(word("milk")));
  await cluster.clock.run(1);

  const rejection = await cluster.clock.settle(rejectionOf(leader.propose(word("late"))));
  expect(rejection).toMatchObject({ code: loss.code, outcome: "none" });
});

test("an idle node only checks every three seconds", async () => {
  const { cluster, disks } = await startCluster(2);
  disks.checks = 0;
  await cluster.clock.run(7000);

  expect(disks.checks).toBe(2 * 2);
});

test("a node stays out of the cluster even if its files come back", async () => {
  const { cluster, disks, followerId, leader } = await startCluster(3);
  disks.lost.add(followerId);
  await cluster.clock.run(3500);
  disks.lost.clear();
  const { lastIndex } = cluster.node(followerId).currentStatus();
  await cluster.clock.run(3500);
  await cluster.clock.settle(leader.propose(word("tea")));

  const status = cluster.node(followerId).currentStatus();
  expect(status).toMatchObject({ lastIndex, leaderId: undefined });
  expect(status.conditions).toContainEqual(expect.objectContaining(loss));
});

test("a write isn't acknowledged if both followers lose their files at once", async () => {
  const { cluster, disks, leaderId, leader } = await startCluster(3);
  await cluster.clock.run(1000);
  for (const id of cluster.ids.filter((other) => other !== leaderId)) disks.lost.add(id);

  const rejection = await cluster.clock.settle(rejectionOf(leader.propose(word("late"))));
  expect(rejection).toMatchObject({ outcome: "unknown" });
});

test("a follower that has just lost its files won't help replace a failed leader", async () => {
  const { cluster, disks, leaderId, followerId } = await startCluster(3);
  await cluster.clock.run(100);
  disks.lost.add(followerId);
  cluster.isolate(leaderId);
  await cluster.clock.run(900);

  const roles = [...cluster.nodes.values()].map((node) => node.currentStatus().role);
  expect(roles).not.toContain("leader");
});

test("a sole voter's learner that loses its files stops following it", async () => {
  const { cluster, disks, followerId, leader } = await startCluster(2);
  await cluster.clock.settle(leader.changeMembership([{ type: "demote", id: followerId }]));
  await cluster.clock.run(100);
  disks.lost.add(followerId);
  await cluster.clock.run(3500);

  const learner = cluster.node(followerId);
  const configuration = { learners: [followerId] };
  expect(learner.currentStatus()).toMatchObject({ configuration, leaderId: undefined });
  const rejection = rejectionOf(learner.propose(word("late")));
  expect(await cluster.clock.settle(rejection)).toMatchObject({ code: "QUORATE_NO_LEADER" });
});

test("a write that fails while the files are in place stops the node", async () => {
  const { cluster, disks, leader } = await startCluster(1);
  disks.isFailing = true;

  const rejection = await cluster.clock.settle(rejectionOf(leader.propose(word("late"))));
  expect(rejection).toMatchObject({ code: "QUORATE_STORAGE_FAILED" });
  expect(leader.currentStatus().state).toBe("failed");
});

test("only the first of two lost files is reported", async () => {
  const { cluster, disks, leaderId, leader } = await startCluster(1);
  leader.reportLostFile("/data/database");
  disks.lost.add(leaderId);
  await cluster.clock.run(3500);

  const rejection = await rejectionOf(leader.propose(word("late")));
  expect(rejection).toMatchObject({ code: loss.code, details: { file: "/data/database" } });
});

describe("a node with a snapshot store", () => {
  const lostSnapshot = { code: loss.code, details: { file: "/data/snapshot" } };

  async function startNode() {
    const cluster = new TestCluster(1);
    onTestFinished(() => cluster.close());
    const findLostFile = vi.fn<() => string | undefined>();
    const store = Object.assign(memorySnapshotStore(), { findLostFile });
    const node = await cluster.start("n1", { snapshots: { store } });
    await cluster.elect();
    await cluster.clock.settle(node.propose(word("tea")));
    const create = vi.spyOn(store, "create");
    const lose = () => void findLostFile.mockReturnValue("/data/snapshot");
    const snapshotError = () => cluster.clock.settle(rejectionOf(node.takeSnapshot()));
    return { clock: cluster.clock, node, create, lose, snapshotError };
  }

  test("takes snapshots while its files are in place", async () => {
    const { clock, node } = await startNode();
    expect(await clock.settle(node.takeSnapshot())).toMatchObject({ index: 2 });
  });

  test("doesn't start a snapshot after a loss, even before its next periodic check", async () => {
    const { create, lose, snapshotError } = await startNode();
    lose();
    expect(await snapshotError()).toMatchObject(lostSnapshot);
    expect(create).not.toHaveBeenCalled();
  });

  test("blames a file that's lost during a snapshot for the snapshot's failure", async () => {
    const { node, create, lose, snapshotError } = await startNode();
    create.mockImplementation(async () => {
      lose();
      throw new Error("ENOENT");
    });
    expect(await snapshotError()).toMatchObject(lostSnapshot);
    expect(node.currentStatus().state).toBe("running");
  });

  test("rejects commands once a snapshot has failed with QUORATE_STORAGE_LOST", async () => {
    const { node, create, snapshotError } = await startNode();
    create.mockRejectedValue(storageLost("/data/snapshot"));
    await snapshotError();
    expect(await rejectionOf(node.propose(word("late")))).toMatchObject(lostSnapshot);
  });

  test("doesn't mistake a full disk for a loss", async () => {
    const { node, create, snapshotError } = await startNode();
    create.mockRejectedValue(new QuorateError({ code: "QUORATE_STORAGE_FULL", message: "full" }));
    expect(await snapshotError()).toMatchObject({ code: "QUORATE_STORAGE_FULL" });
    expect(node.currentStatus().conditions).toEqual([]);
  });

  test("doesn't mistake the files that it deletes as it closes for a loss", async () => {
    const { clock, node, create, lose } = await startNode();
    const creating = Promise.withResolvers<never>();
    create.mockReturnValue(creating.promise);
    const taken = rejectionOf(node.takeSnapshot());
    await clock.run(0);
    await node.close({ timeoutMs: 0 });
    lose();
    creating.reject(new QuorateError({ code: "QUORATE_CLOSED", message: "closed" }));
    expect(await taken).toMatchObject({ code: "QUORATE_CLOSED" });
  });
});
