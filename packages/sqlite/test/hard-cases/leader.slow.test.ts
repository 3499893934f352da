// Reads and writes while the leader cannot commit, or is replaced.

import { describe, expect, it } from "vitest";
import { expectEqualFiles } from "../support/equal-files.ts";
import {
  expectEverywhere,
  hold,
  runUntil,
  smallLimits,
  watch,
  withholdAcknowledgements,
} from "../support/steps.ts";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a unique); create table counter as select 0 as n"];

describe("Reads on the leader", () => {
  it("never show a write that is later lost, and neither do its errors", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader } = cluster;
    cluster.isolate(leader.node.id);
    const lost = leader.execute("insert into t values (1)", [], { timeoutMs: 100 });
    const conflicting = leader.sql`insert into t values (1) returning a`;
    const read = leader.sql`select count(*) as n from t where a = 2`;
    const responses = [conflicting, read].map(watch);

    await expect(cluster.settle(lost)).rejects.toMatchObject({ outcome: "unknown" });

    expect(await leader.stale.sql`select * from t`).toEqual([]);
    expect(responses).toEqual([{ isSettled: false }, { isSettled: false }]);
    await runUntil(cluster, () => hasOtherLeader(cluster, leader.node.id));
    await cluster.settle(cluster.leader.sql`insert into t values (2)`);
    cluster.network.heal();
    expect(await cluster.settle(conflicting)).toEqual([{ a: 1 }]);
    expect(await cluster.settle(read)).toEqual([{ n: 1 }]);
    await expectEqualFiles(cluster);
  });

  it("do not show the rows of an open transaction", async () => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster.leader, "insert into t values (1)");

    await expectEverywhere(cluster, "select * from t", []);

    await held.commit();
    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });

  it("forget a lost table, even if another table gets the number of its schema", async () => {
    const cluster = await VirtualCluster.start();
    const { leader } = cluster;
    cluster.isolate(leader.node.id);
    const lost = leader.execute("create table t (lost)", [], { timeoutMs: 100 });
    await expect(cluster.settle(lost)).rejects.toMatchObject({ outcome: "unknown" });
    await runUntil(cluster, () => hasOtherLeader(cluster, leader.node.id));
    await cluster.settle(cluster.leader.sql`create table t (kept)`);

    cluster.network.heal();
    await cluster.settle(leader.sql`select 1`);
    await cluster.settle(cluster.leader.node.raft.transferLeadership(leader.node.id));

    const rows = await cluster.settle(leader.sql`insert into t values (1) returning *`);
    expect(rows).toEqual([{ kept: 1 }]);
    await expectEqualFiles(cluster);
  });
});

describe("Leader killed, paused or cut off", () => {
  const faults: Record<string, (cluster: VirtualCluster, id: string) => unknown> = {
    killed: (cluster, id) => cluster.crash(id),
    "cut off": (cluster, id) => cluster.isolate(id),
    // For the other members, a pause is a silence that ends.
    paused(cluster, id) {
      cluster.isolate(id);
      cluster.clock.schedule(cluster.clock.now() + 3000, () => cluster.network.heal());
    },
  };
  const kinds = Object.entries(faults);

  it.each(kinds)(
    "%s: statements and batches that it has replicated take effect once",
    async (_, fail) => {
      const cluster = await VirtualCluster.start(schema);
      const { leader, follower } = cluster;
      const acknowledge = withholdAcknowledgements(cluster);
      const writes = Promise.all([
        follower.sql`update counter set n = n + 1 returning n`,
        follower.batch((sql) => [
          sql`update counter set n = n + 10`,
          sql`insert into t values (1)`,
        ]),
      ]);
      const state = watch(writes);
      await cluster.clock.run(20);
      expect(state.isSettled).toBe(false);

      await fail(cluster, leader.node.id);
      acknowledge();

      expect(await cluster.settle(writes)).toMatchObject([
        [{ n: 1 }],
        [{ changes: 1 }, { changes: 1 }],
      ]);
      cluster.network.heal();
      await expectEverywhere(cluster, "select * from counter, t", [{ n: 11, a: 1 }]);
      await expectEqualFiles(cluster);
    },
  );

  it.each(kinds)("%s: an open transaction has no effect, and is not retried", async (_, fail) => {
    const cluster = await VirtualCluster.start(schema);
    const { leader, follower } = cluster;
    const held = await hold(cluster, follower, "insert into t values (1)");

    await fail(cluster, leader.node.id);

    const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none", retryable: true };
    await expect(held.commit()).rejects.toMatchObject(lost);
    cluster.network.heal();
    await expectEverywhere(cluster, "select * from t", []);
  });

  it.each(kinds)(
    "%s: a COMMIT whose response is lost resolves, and takes effect once",
    async (_, fail) => {
      const cluster = await VirtualCluster.start(schema);
      const { leader, follower } = cluster;
      const held = await hold(cluster, follower, "update counter set n = n + 1");
      const acknowledge = withholdAcknowledgements(cluster);
      const { lastIndex } = follower.node.raft.currentStatus();
      held.release();
      await runUntil(cluster, () => follower.node.raft.currentStatus().lastIndex > lastIndex);

      await fail(cluster, leader.node.id);
      acknowledge();

      await held.commit();
      cluster.network.heal();
      await expectEverywhere(cluster, "select n from counter", [{ n: 1 }]);
    },
  );
});

describe("Stale reads after a start", () => {
  it("see the tables and rows that the node has missed", async () => {
    const cluster = await VirtualCluster.start();
    const { id } = cluster.follower.node;
    await cluster.crash(id);
    await cluster.settle(cluster.leader.migrate(schema));

    const read = cluster.start(id).then((db) => db.stale.sql`select n from counter`);

    expect(await cluster.settle(read)).toEqual([{ n: 0 }]);
  });

  it("see the rows that are only in the log, after a restart of all nodes", async () => {
    const cluster = await VirtualCluster.start(schema);
    for (const id of members) await cluster.crash(id);

    const reads = members.map((id) =>
      cluster.start(id).then((db) => db.stale.sql`select n from counter`),
    );

    expect((await cluster.settle(Promise.all(reads))).flat()).toEqual([
      { n: 0 },
      { n: 0 },
      { n: 0 },
    ]);
  });
});

describe("Record of calls", () => {
  const add = "update counter set n = n + 1 returning n";

  it("survives a checkpoint and a restart, and is not in the user's file", async () => {
    const node = { snapshots: { retainEntries: 0 } };
    const cluster = await VirtualCluster.start(schema, { limits: smallLimits, node });
    await cluster.settle(cluster.follower.execute(add, [], { idempotencyKey: "k" }));
    await cluster.files();
    for (const id of members) await cluster.crash(id);
    await cluster.settle(Promise.all(members.map((id) => cluster.start(id))));

    const retried = await cluster.settle(cluster.leader.execute(add, [], { idempotencyKey: "k" }));

    expect(retried.rows).toEqual([{ n: 1 }]);
    await expectEverywhere(cluster, "select n from counter", [{ n: 1 }]);
    const tables = "select name from sqlite_schema where type = 'table'";
    await expectEverywhere(cluster, tables, [{ name: "t" }, { name: "counter" }]);
  });
});

function hasOtherLeader(cluster: VirtualCluster, old: string): boolean {
  const statuses = [...cluster.running.values()].map(({ node }) => node.raft.currentStatus());
  return statuses.some(({ role, id }) => role === "leader" && id !== old);
}
