// The libsql client in a cluster: where its statements run, and how they fail.

import type { Client, LibsqlError as RealError } from "@libsql/client";
import { describe, expect, expectTypeOf, it } from "vitest";
import { type LibsqlError, libsql } from "../../src/libsql/index.ts";
import { expectEqualFiles } from "../support/equal-files.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table orders (id integer primary key, item text unique, data blob)"];
const insert = (item: string) => `insert into orders (item) values ('${item}')`;
const items = "select group_concat(item) as items from orders";

async function start(limits = {}) {
  const cluster = await VirtualCluster.start(schema, limits);
  const client = libsql(cluster.follower);
  const stored = async () =>
    (await cluster.settle(cluster.leader.execute(items))).rows[0]?.["items"];
  return { cluster, client, stored };
}

describe("the libsql client", () => {
  it("has the types of @libsql/client", () => {
    expectTypeOf<ReturnType<typeof libsql>>().toExtend<Client>();
    expectTypeOf<LibsqlError>().toExtend<Pick<RealError, "code" | "name" | "message">>();
    expectTypeOf<keyof RealError>().toExtend<keyof LibsqlError>();
  });

  it("reports the changes of a statement, and never the rowid of another statement", async () => {
    const { cluster, client } = await start();
    const statements = [insert("tea"), `${insert("jam")} returning id`, "delete from orders"];

    const results = await cluster.settle(client.batch(statements));

    expect(results).toMatchObject([
      { rowsAffected: 1, lastInsertRowid: 1n },
      { rowsAffected: 1, lastInsertRowid: 2n },
      { rowsAffected: 2, lastInsertRowid: undefined },
    ]);
  });

  it("binds only the bytes that a view shows", async () => {
    const { cluster, client } = await start();
    const { buffer } = Float32Array.of(9, 1, 9);
    const views = [new Float32Array(buffer, 4, 1), new DataView(buffer, 6, 2)];

    const { rows } = await cluster.settle(client.execute("select hex(?) a, hex(?) b", views));

    expect(rows).toEqual([{ a: "0000803F", b: "803F" }]);
  });

  it.each([undefined, Number.NaN, Infinity, 2n ** 63n, new Date(Number.NaN), {}])(
    "rejects the value %s",
    async (value) => {
      const { client } = await start();

      const executing = client.execute("select ?", [value as never]);

      await expect(executing).rejects.toMatchObject({ code: "QUORATE_ARGUMENT_INVALID" });
    },
  );

  it("rejects several statements in one call, of which it would run only the first", async () => {
    const { cluster, client } = await start();

    const executing = cluster.settle(client.execute("select 1; select 2"));

    await expect(executing).rejects.toMatchObject({ code: "QUORATE_SQL_REJECTED" });
  });

  it("commits nothing of a migration or a script with foreign keys off that rolls back", async () => {
    const { cluster, client, stored } = await start();
    const statements = ["pragma foreign_keys = off", "begin", insert("tea"), "rollback"];
    const rejection = { code: "QUORATE_SQL_REJECTED" };

    await cluster.settle(client.executeMultiple(statements.join(";")));
    await expect(cluster.settle(client.migrate(statements))).rejects.toMatchObject(rejection);

    expect(await stored()).toBe(null);
  });

  it("reports the outcome unknown for a write without a response", async () => {
    const { cluster, client } = await start();
    cluster.isLost = ({ to }) => to === cluster.follower.node.id;

    const writing = cluster.settle(client.execute(insert("tea")));

    await expect(writing).rejects.toMatchObject({ name: "LibsqlError", outcome: "unknown" });
  });

  it("rolls back its transactions when it closes, and leaves the database open", async () => {
    const { cluster, client } = await start();
    const tx = await client.transaction();
    await cluster.settle(tx.execute(insert("tea")));
    const closedAtMs = cluster.clock.now();

    client.close();

    expect([client.closed, tx.closed]).toEqual([true, true]);
    await expect(client.execute(items)).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
    client.reconnect();
    await cluster.settle(client.execute(insert("jam")));
    await cluster.settle(client.sync());
    expect(await cluster.follower.stale.execute(items)).toMatchObject({ rows: [{ items: "jam" }] });
    expect(cluster.clock.now() - closedAtMs).toBeLessThan(1000);
  });

  it("does not run the rest of a script whose transaction was closed", async () => {
    const { cluster, client, stored } = await start();
    const tx = await client.transaction();

    const script = tx.executeMultiple(`${insert("tea")}; begin; ${insert("jam")}; commit`);
    client.close();

    await expect(cluster.settle(script)).rejects.toMatchObject({ code: "SQLITE_ERROR" });
    expect(await stored()).toBe(null);
  });

  it.each(["rollback", "insert or rollback into orders (item) values ('tea')"])(
    "reports TRANSACTION_CLOSED for the statements after %s",
    async (sql) => {
      const { cluster, client, stored } = await start();
      const tx = await client.transaction();

      const calls = [insert("tea"), sql, insert("jam")].map((each) => tx.execute(each));
      const [, , late] = await cluster.settle(Promise.allSettled(calls));

      const closed = { code: "TRANSACTION_CLOSED", outcome: "none" };
      expect(late).toMatchObject({ reason: closed });
      await expect(cluster.settle(tx.commit())).rejects.toMatchObject(closed);
      await expect(client.batch([insert("oil"), "rollback", items])).rejects.toMatchObject(closed);
      expect(await stored()).toBe(null);
    },
  );

  it("commits no statement of a transaction after its loss", async () => {
    const { cluster, client, stored } = await start();
    const tx = await client.transaction();
    await cluster.settle(tx.execute(insert("tea")));
    const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none" };

    await cluster.crash(cluster.leader.node.id);

    await expect(cluster.settle(tx.execute(insert("jam")))).rejects.toMatchObject(lost);
    await expect(cluster.settle(tx.execute(insert("oil")))).rejects.toMatchObject(lost);
    await cluster.settle(tx.rollback());
    await cluster.settle(client.sync());
    expect(await stored()).toBe(null);
  });
});

describe("the mode read", () => {
  const small = { limits: { checkpointFrames: 40, largeFrames: 1000, partPages: 8 } };
  const pages = (count: number) => `insert into orders (data) values (randomblob(${count * 4096}))`;
  const total = "select count(*) as n, total(length(hex(data))) as digits from orders";

  it("rejects writes", async () => {
    const { cluster, client, stored } = await start();
    const tx = await client.transaction("read");

    const batch = cluster.settle(client.batch([items, insert("tea")], "read"));
    await expect(batch).rejects.toMatchObject({ code: "SQLITE_READONLY", statementIndex: 1 });
    const statement = cluster.settle(tx.execute(insert("tea")));
    await expect(statement).rejects.toMatchObject({ code: "SQLITE_READONLY" });

    await cluster.settle(tx.commit());
    expect(await stored()).toBe(null);
  });

  it("does not wait for the write lock, and does not see the writes of its holder", async () => {
    const { cluster, client } = await start();
    const writer = await client.transaction();
    await cluster.settle(writer.execute(insert("tea")));

    const [result] = await cluster.settle(client.batch([items], "read"));

    expect(result?.rows).toEqual([{ items: null }]);
    await cluster.settle(writer.commit());
  });

  it.each(["leader", "follower"] as const)(
    "keeps its version at the %s while writes continue and a checkpoint is due",
    async (role) => {
      const { cluster } = await start(small);
      const client = libsql(cluster[role]);
      await cluster.settle(client.execute(pages(20)));
      await cluster.files();
      const tx = await client.transaction("read");
      await cluster.settle(tx.execute("select 1"));

      await cluster.settle(client.batch(["delete from orders", pages(25), pages(25)]));
      await cluster.settle(client.execute(insert("tea")));

      expect((await tx.execute(total)).rows).toEqual([{ n: 1, digits: 20 * 8192 }]);
      await tx.commit();
      await expectEqualFiles(cluster);
    },
  );

  it("keeps its version if it begins during a checkpoint", async () => {
    const { cluster } = await start(small);
    const db = cluster.follower;
    await cluster.settle(db.execute(pages(20)));
    const checkpoint = db.engine.beginCheckpoint();
    const tx = await libsql(db).transaction("read");
    await cluster.settle(tx.execute("select 1"));

    // The store is not involved, so the WAL has the only copy of these pages.
    checkpoint.end(true);
    await cluster.settle(db.execute(pages(10)));

    expect((await tx.execute(total)).rows).toEqual([{ n: 1, digits: 20 * 8192 }]);
  });

  it("loses its transaction when its node finds a corrupted page", async () => {
    const { cluster, client } = await start();
    const tx = await client.transaction("read");
    await cluster.settle(tx.execute(total));

    cluster.follower.engine.corruption.report(2);

    await expect(tx.execute(total)).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });
  });

  it("loses its transaction to a checkpoint that cannot wait any longer", async () => {
    const { cluster, client } = await start(small);
    const tx = await client.transaction("read");
    await cluster.settle(tx.execute(total));

    await cluster.settle(client.execute(pages(100)));
    await cluster.settle(client.execute(insert("tea")));

    await expect(tx.execute(total)).rejects.toMatchObject({ code: "QUORATE_TRANSACTION_LOST" });
  });
});
