// `migrate` through the releases of an application.

import { writeFileSync } from "node:fs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { SqlEngine } from "../../src/engine/sql-engine.ts";
import { sqliteFile } from "../support/plain-sqlite.ts";
import { expectEverywhere } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const first = "create table t (a); insert into t values (1)";
const second = "insert into t values (2)";
const bothRows = [{ a: 1 }, { a: 2 }];

describe("migrate", () => {
  it("runs each step once if all nodes call it at once", async () => {
    const cluster = await VirtualCluster.start();
    const databases = [...cluster.running.values()];

    await cluster.settle(Promise.all(databases.map((db) => db.migrate([first, second]))));

    await expectEverywhere(cluster, "select * from t", bothRows);
    await expectEverywhere(cluster, "pragma user_version", [{ user_version: 2 }]);
  });

  it("reports no effect only if no earlier step of the call has committed", async () => {
    const cluster = await VirtualCluster.start();
    const migrate = () => cluster.settle(cluster.follower.migrate([first, "drop table missing"]));

    await expect(migrate()).rejects.toMatchObject({ outcome: "unknown", details: { step: 2 } });
    await expect(migrate()).rejects.toMatchObject({ outcome: "none", details: { step: 2 } });
  });

  it.each(["", "\r\n", "-- A comment.\r\n"])(
    "accepts steps that gain or lose a byte order mark before %j",
    async (start) => {
      const marked = (sql: string) => `\uFEFF${start}${sql}`;
      const cluster = await VirtualCluster.start([marked(first), second]);
      const migrate = (steps: string[]) => cluster.settle(cluster.follower.migrate(steps));

      await migrate([first, marked(second), "insert into t values (3)"]);
      await migrate([marked(first), second, marked("insert into t values (3)")]);

      await expectEverywhere(cluster, "select * from t", [...bothRows, { a: 3 }]);
      await expect(migrate([first, marked("select 1")])).rejects.toThrow("step 2 has changed");
    },
  );

  it("of an older release changes nothing", async () => {
    const cluster = await VirtualCluster.start([first, second]);

    await cluster.settle(cluster.follower.migrate([first]));
    await cluster.settle(cluster.follower.migrate([first, second]));

    await expectEverywhere(cluster, "select * from t", bothRows);
  });

  it("rejects a changed step before it runs a new one, but allows other white space", async () => {
    const cluster = await VirtualCluster.start([first]);
    const db = cluster.follower;

    const changed = cluster.settle(db.migrate([first.replace("1", "3"), second]));

    await expect(changed).rejects.toThrow("step 1 has changed");
    await expectEverywhere(cluster, "select * from t", [{ a: 1 }]);
    await cluster.settle(db.migrate([first.replaceAll(" ", "\n  "), second]));
  });

  it("lets only one of two releases have the same new step", async () => {
    const cluster = await VirtualCluster.start([first]);

    const settled = await cluster.settle(
      Promise.allSettled([
        cluster.leader.migrate([first, second]),
        cluster.follower.migrate([first, "delete from t"]),
      ]),
    );

    expect(settled).toMatchObject([
      { status: "fulfilled" },
      { reason: { code: "QUORATE_SQL_REJECTED" } },
    ]);
    await expectEverywhere(cluster, "select * from t", bothRows);
  });

  it.each(["selec", "rollback"])(
    "undoes a step with %s, which can then be corrected",
    async (sql) => {
      const cluster = await VirtualCluster.start();
      const db = cluster.follower;

      const failed = cluster.settle(db.migrate([first, `delete from t; ${sql}`]));

      await expect(failed).rejects.toMatchObject({ outcome: "unknown", details: { step: 2 } });
      await cluster.settle(db.migrate([first, second]));
      await expectEverywhere(cluster, "select * from t", bothRows);
    },
  );

  it("runs a dump with its own BEGIN and COMMIT, triggers, comments and many rows", async () => {
    const cluster = await VirtualCluster.start();
    const dump = `
      BEGIN; -- a comment; with a semicolon
      create table t (a); create table log (a);;
      create trigger g after insert on t begin insert into log values (1); select 1; end;
      ${"insert into t values ('a;b') /* ; */;\n".repeat(2000)}
      delete from t /* ${";".repeat(20_000)} */ where rowid = 1;
      COMMIT; /* the end`;

    await cluster.settle(cluster.follower.migrate([dump]));

    const counts = "select (select count(*) from t) as t, (select count(*) from log) as log";
    await expectEverywhere(cluster, counts, [{ t: 1999, log: 2000 }]);
  });

  it("rejects the dump of an FTS5 table, and names the option from", async () => {
    const cluster = await VirtualCluster.start();
    const dump = `
      PRAGMA foreign_keys=OFF;
      BEGIN TRANSACTION;
      PRAGMA writable_schema=ON;
      INSERT INTO sqlite_schema VALUES('table','t','t',0,'CREATE VIRTUAL TABLE t USING fts5(a)');
      COMMIT;`;

    const migrating = cluster.settle(cluster.follower.migrate([dump]));

    const hint = expect.stringContaining("`from` option");
    await expect(migrating).rejects.toMatchObject({ code: "QUORATE_SQL_REJECTED", hint });
  });

  it.each([2, 3])("retries a large step if the leader is lost at chunk %i", async (chunk) => {
    const cluster = await VirtualCluster.start([first]);
    const { leader, follower } = cluster;
    const run = vi.spyOn(SqlEngine.prototype, "run");
    onTestFinished(() => run.mockRestore());
    cluster.isLost = ({ from }) => from === leader.node.id && run.mock.calls.length >= chunk;

    await cluster.settle(follower.migrate([first, `${second} -- ${"x".repeat(1_100_000)}`]));

    expect(cluster.leader).not.toBe(leader);
    expect(await follower.stale.sql`select * from t`).toEqual(bothRows);
  });

  it("rejects steps that were swapped, inserted, removed or edited inside a string", async () => {
    const third = "select 'a b'";
    const cluster = await VirtualCluster.start([first, second, third]);
    const releases = [
      [first, third, second],
      [first, "delete from t", second, third],
      [second, third],
      [first, second, "select 'ab'"],
    ];

    const settled = Promise.allSettled(releases.map((steps) => cluster.follower.migrate(steps)));

    const rejections = [2, 2, 1, 3].map((step) => ({ reason: { details: { step } } }));
    expect(await cluster.settle(settled)).toMatchObject(rejections);
  });

  it.each([1, 10_200, -1])(
    "skips no step for the user_version %i of another program",
    async (version) => {
      const from = sqliteFile(`${first}; pragma user_version = ${version}`);
      const cluster = await VirtualCluster.start([], { from });
      const db = cluster.follower;

      const migrated = cluster.settle(db.migrate([second], { trustUserVersion: 2 }));

      await expect(migrated).rejects.toThrow(`\`user_version\` is ${version}`);
      await cluster.settle(db.execute("pragma user_version = 0"));
      await cluster.settle(db.migrate([second]));
      await expectEverywhere(cluster, "select * from t", bothRows);
    },
  );

  it("continues after the steps that an imported file is said to have run", async () => {
    const from = sqliteFile(`${first}; pragma user_version = 1; pragma application_id = 7`);
    const cluster = await VirtualCluster.start([], { from });

    await cluster.settle(cluster.follower.migrate([first], { trustUserVersion: 1 }));
    await cluster.settle(cluster.follower.migrate([first, second]));

    await expectEverywhere(cluster, "select * from t", bothRows);
    await expectEverywhere(cluster, "pragma application_id", [{ application_id: 7 }]);
  });

  it("recognises its own steps in the file of another cluster, and only those", async () => {
    const original = await VirtualCluster.start([first, "select 1"]);
    const [bytes = ""] = await original.files();
    const from = sqliteFile("");
    writeFileSync(from, bytes);
    const cluster = await VirtualCluster.start([], { from });

    const changed = cluster.settle(cluster.follower.migrate([second, "select 1"]));

    await expect(changed).rejects.toThrow("`user_version` is 2");
    await cluster.settle(cluster.follower.migrate([first, "select 1", second]));
    await expectEverywhere(cluster, "select * from t", bothRows);
  });

  it("waits longer than other calls", async () => {
    const cluster = await VirtualCluster.start([first], { timeoutMs: 100 });
    const db = cluster.follower;
    cluster.isolate(db.node.id);
    cluster.clock.schedule(cluster.clock.now() + 2000, () => cluster.network.heal());

    await cluster.settle(db.migrate([first, second], { timeoutMs: undefined as never }));

    expect(await db.stale.sql`select * from t`).toEqual(bothRows);
  });
});
