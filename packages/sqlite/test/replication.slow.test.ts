// Writes, reads, checkpoints and transfers in a cluster without faults of the network.

import { describe, expect, it } from "vitest";
import { expectEqualFiles } from "./support/equal-files.ts";
import { members, VirtualCluster } from "./support/virtual-cluster.ts";

const schema = ["create table orders (id integer primary key, item text, data blob)"];
const small = { checkpointFrames: 40, largeFrames: 20, partPages: 8 };

describe("a write", () => {
  it.each(["leader", "follower"] as const)("at the %s reaches every node", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster[role];

    const rows = await cluster.settle(
      db.sql`insert into orders (item) values (${"tea"}) returning *`,
    );

    expect(rows).toEqual([{ id: 1, item: "tea", data: null }]);
    expect(await db.stale.sql`select * from orders`).toEqual(rows);
    for (const member of cluster.running.values()) {
      expect(await cluster.settle(member.sql`select * from orders`)).toEqual(rows);
    }
    await expectEqualFiles(cluster);
  });

  it("at a follower waits for no timer, even in a stream of writes", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { follower, clock } = cluster;
    await cluster.settle(follower.sql`insert into orders (item) values ('first')`);
    const startMs = clock.now();

    for (const item of ["tea", "rum", "gin"]) {
      await cluster.settle(follower.sql`insert into orders (item) values (${item})`);
    }

    expect(clock.now() - startMs).toBe(0);
  });

  it("that is larger than a message is sent in chunks, and replicated in parts", async () => {
    const cluster = await VirtualCluster.start(schema, { limits: small });
    const data = Uint8Array.from({ length: 3_000_000 }, (_, at) => at % 251);

    await cluster.settle(cluster.follower.sql`insert into orders (data) values (${data})`);

    const read = cluster.follower.transaction(
      (tx) => tx.sql<{ data: Uint8Array }>`select data from orders`,
    );
    const [row] = await cluster.settle(read);
    expect(Buffer.compare(row?.data ?? new Uint8Array(0), data)).toBe(0);
    await expectEqualFiles(cluster);
  });
});

describe("checkpoints", () => {
  it("run between concurrent writes and transactions, and lose none of them", async () => {
    const cluster = await VirtualCluster.start(schema, { limits: small });
    const writers = [...cluster.running.values()].flatMap((db) => [
      repeat(60, () => db.sql`insert into orders (data) values (randomblob(3000))`),
      repeat(20, () => db.transaction((tx) => tx.sql`insert into orders (item) values ('x')`)),
    ]);

    await cluster.settle(Promise.all(writers));

    expect(cluster.leader.node.raft.currentStatus().firstIndex).toBeGreaterThan(0);
    const count = cluster.follower.sql`select count(*) as n from orders`;
    expect(await cluster.settle(count)).toEqual([{ n: 240 }]);
    await expectEqualFiles(cluster);
  });

  it("let all nodes restart from their files and the rest of their logs", async () => {
    const cluster = await VirtualCluster.start(schema, { limits: small });
    const { leader } = cluster;
    await cluster.settle(
      repeat(50, () => leader.sql`insert into orders (data) values (randomblob(3000))`),
    );

    for (const id of members) await cluster.crash(id);
    await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));

    expect(await cluster.follower.stale.sql`select count(*) as n from orders`).toEqual([{ n: 50 }]);
    await expectEqualFiles(cluster);
  });

  it("let a node with an empty disk copy the file from the leader", async () => {
    const node = { snapshots: { retainEntries: 0 } };
    const cluster = await VirtualCluster.start(schema, { limits: small, node });
    const { leader } = cluster;
    const { id } = cluster.follower.node;
    await cluster.crash(id);
    cluster.loseDisk(id);
    await cluster.settle(
      repeat(50, () => leader.sql`insert into orders (data) values (randomblob(3000))`),
    );

    const replaced = await cluster.settle(cluster.start(id));

    expect(replaced.engine.generation).toBeGreaterThan(0);
    expect(await replaced.stale.sql`select count(*) as n from orders`).toEqual([{ n: 50 }]);
    await cluster.settle(replaced.sql`delete from orders`);
    await cluster.settle(replaced.sql`vacuum`);
    await expectEqualFiles(cluster);
  });
});

async function repeat(count: number, work: () => Promise<unknown>): Promise<void> {
  for (let done = 0; done < count; done += 1) await work();
}
