// An operator or another program removes, replaces or changes the files of a member.

import { copyFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Database } from "../../src/database.ts";
import { checkpointBeforeStop } from "../../src/start/last-checkpoint.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const steps = ["create table orders (item); insert into orders values ('tea')"];

function pathOf({ engine }: Database, name: string): string {
  return join(engine.directory, name);
}

function replaceByCopy(path: string): void {
  copyFileSync(path, `${path}.copy`);
  renameSync(`${path}.copy`, path);
}

function lossOf({ node }: Database, name: string) {
  const detail = expect.stringContaining(`${name}" was deleted, moved or replaced`);
  return { type: "condition", member: node.id, code: "QUORATE_STORAGE_LOST", detail };
}

describe("a running node", () => {
  it.each(["open-wal", "open-shm", "database-0.sqlite"])(
    "hands over before it writes as the leader without its file %s",
    async (name) => {
      const cluster = await VirtualCluster.start(steps);
      await cluster.settle(cluster.leader.node.raft.transferLeadership());
      const { leader, follower } = cluster;
      rmSync(pathOf(leader, name));

      await cluster.settle(follower.sql`insert into orders values ('milk')`);

      expect(cluster.problems.splice(0)).toMatchObject([lossOf(leader, name)]);
      await cluster.crash(leader.node.id);
      const rows = await cluster.settle(follower.sql`select item from orders`);
      expect(rows).toEqual([{ item: "tea" }, { item: "milk" }]);
      await expectEqualFiles(cluster);
    },
  );

  it.each(["database-0.sqlite", "database-0.checksums"])(
    "writes no checkpoint that the replaced file %s would lack",
    async (name) => {
      const cluster = await VirtualCluster.start(steps);
      const { follower } = cluster;
      replaceByCopy(pathOf(follower, name));

      await expect(cluster.settle(follower.node.takeSnapshot())).rejects.toThrow(name);
      await cluster.clock.run(10);

      expect(cluster.problems.splice(0)).toMatchObject([lossOf(follower, name)]);
      await cluster.crash(follower.node.id);
      await cluster.settle(cluster.start(follower.node.id));
      await expectEqualFiles(cluster);
    },
  );

  it("notices a lost file while it's idle", async () => {
    const cluster = await VirtualCluster.start(steps);
    const { follower } = cluster;
    await cluster.clock.run(1500);
    rmSync(pathOf(follower, "database-0.checksums"));

    await cluster.clock.run(1000);

    expect(cluster.problems.splice(0)).toMatchObject([lossOf(follower, "database-0.checksums")]);
  });

  it("reports the loss if a file disappears in the middle of a checkpoint", async () => {
    const cluster = await VirtualCluster.start(steps);
    const { follower } = cluster;
    const { engine, node } = follower;
    const beginCheckpoint = engine.beginCheckpoint.bind(engine);
    engine.beginCheckpoint = () => {
      const checkpoint = beginCheckpoint();
      rmSync(engine.directory, { recursive: true });
      return checkpoint;
    };

    const taken = cluster.settle(node.raft.takeSnapshot());
    await expect(taken).rejects.toMatchObject({ code: "QUORATE_STORAGE_LOST" });

    expect(cluster.problems.splice(0)).toMatchObject([{ code: "QUORATE_STORAGE_LOST" }]);
    expect(node.raft.currentStatus().state).toBe("running");
  });

  it("keeps running if an automatic checkpoint is the first to notice a lost file", async () => {
    const cluster = await VirtualCluster.start(steps, { limits: { checkpointFrames: 20 } });
    const { leader, follower } = cluster;
    rmSync(pathOf(follower, "database-0.checksums"));

    await cluster.settle(leader.sql`insert into orders values (zeroblob(200000))`);
    await cluster.clock.run(100);

    expect(cluster.problems.splice(0)).toMatchObject([lossOf(follower, "database-0.checksums")]);
    expect(follower.node.raft.currentStatus().state).toBe("running");
  });

  it("only reports the loss if its shutdown checkpoint finds a file missing", async () => {
    const cluster = await VirtualCluster.start(steps);
    const { follower } = cluster;
    await cluster.clock.run(100);
    rmSync(pathOf(follower, "database-0.checksums"));

    await cluster.settle(checkpointBeforeStop(follower.node, follower.engine));

    expect(cluster.problems.splice(0)).toMatchObject([lossOf(follower, "database-0.checksums")]);
  });
});
