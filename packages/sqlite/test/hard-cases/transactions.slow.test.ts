// Transactions whose callback awaits other work while it holds the write lock.

import { defineState, table } from "@quorate/state";
import { describe, expect, it } from "vitest";
import type { Database } from "../../src/index.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import {
  expectEverywhere,
  hold,
  roles,
  sleep,
  watch,
  withholdAcknowledgements,
} from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a); create table counter as select 0 as n"];
const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none" };

const notes = defineState({
  tables: { notes: table<string>("notes") },
  commands: { put: ({ notes: rows }, text: string) => rows.set(text, text) },
});

describe("Transaction with await", () => {
  it.each(roles)("makes the writers of the %s wait, and run in their order", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster.leader, "insert into t values (0)");
    const db = cluster[role];
    const writers = [
      () => db.sql`insert into t values (1)`,
      () => db.transaction((tx) => tx.sql`insert into t values (2)`),
      () => db.batch((sql) => [sql`insert into t values (3)`]),
      () => db.transaction((tx) => tx.sql`insert into t values (4)`),
      () => db.sql`insert into t values (5)`,
    ];
    const writes = writers.map((write, at) => sleep(cluster, 10 * at).then(async () => write()));
    const first = watch(Promise.race(writes));
    await cluster.clock.run(1000);
    expect(first.isSettled).toBe(false);

    await held.commit();

    await cluster.settle(Promise.all(writes));
    await expectEverywhere(cluster, "select group_concat(a, '') as a from t", [{ a: "012345" }]);
  });

  it("loses no update when all nodes read and then write at once", async () => {
    const cluster = await VirtualCluster.start(schema);
    const increment = (db: Database) =>
      db.transaction(async (tx) => {
        const [row] = await tx.sql<{ n: number }>`select n from counter`;
        await sleep(cluster, 3);
        await tx.sql`update counter set n = ${(row?.n ?? 0) + 1}`;
      });
    const callers = [...cluster.running.values()].flatMap((db) => Array<Database>(20).fill(db));

    await cluster.settle(Promise.all(callers.map(increment)));

    await expectEverywhere(cluster, "select n from counter", [{ n: 60 }]);
    await expectEqualFiles(cluster);
  });

  it.each(roles)("at the %s is rolled back after 5 s without a statement", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster[role], "insert into t values (1)");
    const waiting = watch(cluster.leader.sql`insert into t values (2)`);

    await cluster.clock.run(4900);
    expect(waiting.isSettled).toBe(false);
    await cluster.clock.run(300);

    expect(waiting.isSettled).toBe(true);
    const late = cluster.settle(held.tx.sql`insert into t values (3)`);
    await expect(late).rejects.toMatchObject({ ...lost, message: expect.stringContaining("5000") });
    await expect(held.commit()).rejects.toMatchObject(lost);
    await expectEverywhere(cluster, "select * from t", [{ a: 2 }]);
  });

  it("does not count the time of its own statement as idle", async () => {
    const cluster: VirtualCluster = await VirtualCluster.start(schema, {
      setup: (connection) => connection.function("slow", () => cluster.clock.skip(6000) ?? 1),
      // All members share the thread of the test, so the statement stops their heartbeats too.
      node: { raft: { electionTimeoutMs: [7000, 9000] } },
    });
    const held = await hold(cluster, cluster.leader, "insert into t values (slow())");

    await cluster.clock.run(4000);

    await held.commit();
    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });

  it("is rolled back at once when its node disconnects", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader, follower } = cluster;
    await hold(cluster, follower, "insert into t values (1)");
    const startMs = cluster.clock.now();

    await cluster.crash(follower.node.id);
    // The network in memory has no connections.
    const peer = follower.node.id;
    leader.node.monitor.onEvent({ type: "peerDisconnected", peer, code: "ECONNRESET", detail: "" });

    await cluster.settle(leader.sql`insert into t values (2)`);
    expect(cluster.clock.now() - startMs).toBeLessThan(1000);
    await expectEverywhere(cluster, "select * from t", [{ a: 2 }]);
  });

  it("holds its rollback until the rows that it has read are committed", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader } = cluster;
    const acknowledge = withholdAcknowledgements(cluster);
    watch(leader.sql`update counter set n = 1`);
    const rolledBack = leader.transaction(async (tx) => {
      throw new Error(JSON.stringify(await tx.sql`select n from counter`));
    });
    const state = watch(rolledBack);

    await cluster.clock.run(50);
    expect(state.isSettled).toBe(false);
    acknowledge();

    await expect(cluster.settle(rolledBack)).rejects.toThrow('[{"n":1}]');
  });

  it("does not pass on the error of a callback that has read a lost write", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader } = cluster;
    cluster.isolate(leader.node.id);
    watch(leader.execute("update counter set n = 1", [], { timeoutMs: 100 }));

    const rolledBack = leader.transaction(async (tx) => {
      throw new Error(JSON.stringify(await tx.sql`select n from counter`));
    });
    cluster.clock.schedule(cluster.clock.now() + 4000, () => cluster.network.heal());

    const cause = { message: '[{"n":1}]' };
    await expect(cluster.settle(rolledBack)).rejects.toMatchObject({ ...lost, cause });
  });

  it.each<[string, (db: Database) => Promise<unknown>]>([
    ["sql", (db) => db.sql`insert into t values (2)`],
    [
      "sql that begins like a read",
      (db) => db.sql`with x as (select 2) insert into t select * from x`,
    ],
    ["batch", (db) => db.batch((sql) => [sql`insert into t values (2)`])],
    ["transaction", (db) => db.transaction((tx) => tx.sql`insert into t values (2)`)],
    ["migrate", (db) => db.migrate([...schema, "insert into t values (2)"])],
  ])("rejects a write with %s inside its callback at once", async (_name, write) => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;

    const ended = db.transaction(async (tx) => {
      await tx.sql`insert into t values (1)`;
      await expect(write(db)).rejects.toMatchObject({ code: "QUORATE_SQL_REJECTED" });
      expect(await db.sql`select * from t`).toEqual([]);
    });

    await cluster.settle(ended);
    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
  });

  it("allows a write that its callback has planned for later", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.leader;

    const ended = db.transaction(async (tx) => {
      await tx.sql`insert into t values (1)`;
      return { later: sleep(cluster, 100).then(() => db.sql`insert into t values (2)`) };
    });

    await cluster.settle(ended.then(({ later }) => later));
    await expectEverywhere(cluster, "select * from t", [{ a: 1 }, { a: 2 }]);
  });

  it.each(roles)("does not delay the calls of tables at the %s", async (role) => {
    const cluster = await VirtualCluster.start(schema, { node: { state: { notes } } });
    const db = cluster[role] as unknown as Database<{ notes: typeof notes }>;
    const held = await hold(cluster, cluster.leader, "insert into t values (1)");
    const waiting = watch(db.sql`insert into t values (2)`);

    const call = watch(db.node.call.notes.put("hello"));
    await cluster.clock.run(100);

    expect([call.isSettled, waiting.isSettled]).toEqual([true, false]);
    await held.commit();
  });

  it.each(roles)("lets a writer of the %s wait for 24 s, and runs it once", async (role) => {
    const cluster = await VirtualCluster.start(schema);
    const held = await hold(cluster, cluster.leader, "insert into t values (1)");
    const db = cluster[role];
    const writes = Promise.all([
      db.sql`update counter set n = n + 1`,
      db.transaction((tx) => tx.sql`update counter set n = n + 10`),
    ]);
    for (let round = 0; round < 6; round += 1) {
      await cluster.settle(sleep(cluster, 4000).then(() => held.tx.sql`select 1`));
    }

    await held.commit();

    await cluster.settle(writes);
    await cluster.clock.run(1000);
    await expectEverywhere(cluster, "select n from counter", [{ n: 11 }]);
  });

  it.each(roles)(
    "does not leave the lock to a waiter of the %s that has given up",
    async (role) => {
      const cluster = await VirtualCluster.start(schema);
      const held = await hold(cluster, cluster.leader, "insert into t values (1)");
      const impatient = cluster[role].transaction((tx) => tx.sql`insert into t values (2)`, {
        timeoutMs: 100,
      });
      await expect(cluster.settle(impatient)).rejects.toMatchObject({ outcome: "none" });
      await held.commit();
      const startMs = cluster.clock.now();

      await cluster.settle(cluster.leader.sql`insert into t values (3)`);

      expect(cluster.clock.now() - startMs).toBeLessThan(1000);
      await expectEverywhere(cluster, "select * from t", [{ a: 1 }, { a: 3 }]);
    },
  );
});

describe("The same from a follower", () => {
  it("sees its own writes, and resolves after the follower has applied them", async () => {
    const cluster = await VirtualCluster.start(schema);
    const db = cluster.follower;

    const seen = db
      .transaction(async (tx) => {
        await tx.sql`insert into t values (1)`;
        return tx.sql`select * from t`;
      })
      .then((inside) => [inside, db.engine.read([{ sql: "select * from t" }])[0]?.rows]);

    expect(await cluster.settle(seen)).toEqual([[{ a: 1 }], [[1n]]]);
  });

  it("runs each statement once if the responses of the leader are lost for a while", async () => {
    const cluster = await VirtualCluster.start(schema);
    const { leader, follower } = cluster;
    const held = await hold(cluster, follower, "select 1");
    const raft = /^(append|heartbeat|vote|preVote)/;
    cluster.isLost = ({ from, type }) => from === leader.node.id && !raft.test(type);
    const update = held.tx.sql`update counter set n = n + 1 returning n`;
    const state = watch(update);

    await cluster.clock.run(2500);
    expect(state.isSettled).toBe(false);
    cluster.isLost = () => false;

    expect(await cluster.settle(update)).toEqual([{ n: 1 }]);
    await held.commit();
    await expectEverywhere(cluster, "select n from counter", [{ n: 1 }]);
  });
});
