// Tests that a node whose files are deleted keeps running but stops acknowledging writes and
// granting votes.
import type { LogStorage } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, onTestFinished, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

const loss = { code: "QUORATE_STORAGE_LOST", detail: expect.stringContaining("/data/log") };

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
