// A member that has received the database must also get the writes that ran during the transfer.

import { expect, it } from "vitest";
import { expectEqualFiles } from "./support/equal-files.ts";
import { runUntil, watch } from "./support/steps.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

it("the log stays until the receiver of a large database has caught up", async () => {
  const node = { snapshots: { retainEntries: 2, retainBytes: 100_000 } };
  const cluster = await VirtualCluster.start(["create table files (data)"], { node });
  const { leader } = cluster;
  const { id } = cluster.follower.node;
  const writeAndCompact = async (sizeBytes: number): Promise<void> => {
    for (let done = 0; done < 5; done += 1) {
      await cluster.settle(leader.sql`insert into files values (randomblob(${sizeBytes}))`);
    }
    await cluster.settle(leader.node.takeSnapshot());
  };
  await cluster.crash(id);
  cluster.loseDisk(id);
  await writeAndCompact(100_000);
  const transferred = leader.node.raft.currentStatus().lastApplied;
  // The receiver gets the snapshot, but not the entries after it.
  cluster.isLost = (message) =>
    message.type === "appendRequest" && message.to === id && message.entries.length > 0;
  const starting = cluster.start(id);
  watch(starting);
  await runUntil(
    cluster,
    () => cluster.nodes.get(id)?.raft.currentStatus().lastApplied === transferred,
  );
  await cluster.clock.run(1000);

  await writeAndCompact(1000);

  cluster.isLost = () => false;
  const receiver = await cluster.settle(starting);
  expect(receiver.engine.generation).toBe(transferred);
  await expectEqualFiles(cluster);
});
