// Tables and locks in the same cluster as a database, and members that have only those.

import { locks } from "@quorate/locks";
import { healthOf } from "@quorate/raft";
import { describe, expect, it } from "vitest";
import type { Database } from "../../src/database.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";
import { nodeOf, state } from "../support/notes.ts";

const steps = ["create table orders (item)"];
const node = { state, snapshots: { retainEntries: 0 } };

function setMotto(cluster: VirtualCluster, text: string): Promise<unknown> {
  return cluster.settle(nodeOf(cluster.leader).call.notes.set({ key: "motto", text }));
}

async function contentOf(db: Database): Promise<unknown[]> {
  return [await nodeOf(db).read.notes.get("motto"), await db.sql`select item from orders`];
}

describe("a lock", () => {
  it.each(["leader", "follower"] as const)(
    "of the %s is renewed while a transaction is open and other writes wait",
    async (role) => {
      const cluster = await VirtualCluster.start(steps, { node });
      const db = cluster[role];
      const { clock } = cluster;
      const lock = await cluster.settle(locks(nodeOf(db), { clock }).acquire("a", { ttlMs: 900 }));
      const open = db.router.begin();
      await cluster.settle(open.execute([{ sql: "insert into orders values (0)" }]));
      const writes = Array.from(
        { length: 200 },
        (_, n) => db.sql`insert into orders values (${n})`,
      );

      await clock.run(4000);

      expect(healthOf(cluster.leader.node).database?.waitingWrites).toBeGreaterThan(0);
      expect(lock.signal.aborted).toBe(false);
      await cluster.settle(Promise.all([open.commit(), ...writes, lock.release()]));
      expect(await cluster.settle(db.sql`select count(*) as n from orders`)).toEqual([{ n: 201 }]);
    },
  );
});

describe("tables", () => {
  it("survive a checkpoint, a restart and a transfer together with the database", async () => {
    const cluster = await VirtualCluster.start(steps, { node });
    const { id } = cluster.follower.node;
    await setMotto(cluster, "old");
    await cluster.settle(cluster.leader.sql`insert into orders values ('tea')`);
    await cluster.files();

    await cluster.crash(id);
    const restarted = await cluster.settle(cluster.start(id));
    expect(await cluster.settle(contentOf(restarted))).toEqual(["old", [{ item: "tea" }]]);
    await cluster.crash(id);
    cluster.loseDisk(id);
    await setMotto(cluster, "new");
    await cluster.files();
    const replaced = await cluster.settle(cluster.start(id));

    expect(replaced.engine.generation).toBeGreaterThan(0);
    expect(await cluster.settle(contentOf(replaced))).toEqual(["new", [{ item: "tea" }]]);
    await expectEqualFiles(cluster);
  });

  it("postpone a checkpoint until the WAL is as large as they are", async () => {
    const cluster = await VirtualCluster.start(steps, { node, limits: { checkpointFrames: 10 } });
    const { leader } = cluster;
    await setMotto(cluster, "x".repeat(200_000));

    await cluster.settle(leader.sql`insert into orders values (zeroblob(100000))`);
    await cluster.clock.run(500);
    expect(healthOf(leader.node).database?.checkpoints).toBe(0);
    await cluster.settle(leader.sql`insert into orders values (zeroblob(150000))`);
    await cluster.clock.run(500);

    expect(healthOf(leader.node).database?.checkpoints).toBe(1);
  });
});

describe("a node without openDatabase", () => {
  it.each(["log", "snapshot"])("stops if it receives a database in the %s", async (place) => {
    const cluster = await VirtualCluster.start(steps, { node });
    const { id } = cluster.follower.node;
    await cluster.crash(id);
    cluster.loseDisk(id);
    if (place === "snapshot") await cluster.files();

    const plain = await cluster.settle(cluster.startWithoutDatabase(id, state));
    await cluster.clock.run(3000);

    const detail = expect.stringContaining(`the ${place} contains a SQLite database`);
    expect(cluster.problems).toContainEqual(
      expect.objectContaining({
        type: "failed",
        code: "QUORATE_STORAGE_MISMATCH",
        details: { reason: "database" },
        detail,
      }),
    );
    await cluster.settle(plain.close());
    await cluster.settle(cluster.start(id));
    cluster.problems.length = 0;
    await expectEqualFiles(cluster);
  });

  it("is reported as the reason for a missing database, and the others can roll back", async () => {
    const cluster = new VirtualCluster({ node });
    const started = Promise.withResolvers<Database["node"]>();
    const plain = Promise.all(["b", "c"].map((id) => cluster.startWithoutDatabase(id, state)));
    const opening = cluster
      .start("a", { onRunning: (db) => started.resolve(db.node) })
      .catch(() => "closed");
    const [canary] = await cluster.settle(Promise.all([started.promise, plain]));
    await cluster.clock.run(6000);

    expect(healthOf(canary).conditions).toMatchObject([{ code: "QUORATE_NOT_BOOTSTRAPPED" }]);
    await cluster.settle(canary.takeSnapshot());
    await cluster.settle(canary.close());
    expect(await cluster.settle(opening)).toBe("closed");
    const rolledBack = await cluster.settle(cluster.startWithoutDatabase("a", state));
    await cluster.settle(rolledBack.ready());
  });
});
