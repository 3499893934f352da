// Memory, log and WAL, which must stay bounded under unusual loads.

import { statSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync, type StatementSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, it, vi } from "vitest";
import { FRAME_BYTES } from "../src/wal/database-files.ts";
import { expectEqualFiles } from "./support/equal-files.ts";
import { sleep } from "./support/steps.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const schema = ["create table t (a)"];

it("an error that quotes a large value is shortened before the log carries it", async () => {
  const cluster = await VirtualCluster.start(schema);

  const failing = cluster.follower.sql`insert into t values ('{}' -> printf('$%.*c', 99999, 'x'))`;

  await expect(cluster.settle(failing)).rejects.toMatchObject({
    code: "SQLITE_ERROR",
    message: expect.stringMatching(/^bad JSON path.{0,5000}$/),
  });
});

it("a cached statement does not keep its large values", async () => {
  const statements: StatementSync[] = [];
  const cluster = await VirtualCluster.start(schema, {
    setup(connection) {
      const prepare = connection.prepare.bind(connection);
      connection.prepare = (sql) => {
        const statement = prepare(sql);
        if (sql.includes("length(")) statements.push(statement);
        return statement;
      };
    },
  });
  const db = cluster.leader;
  const large = "x".repeat(100_000);

  await cluster.settle(db.sql`insert into t values (length(${large}))`);
  await cluster.settle(db.execute("select length(:large)", { large }));
  await cluster.settle(db.sql`select json(${large}), length(1)`.catch(() => {}));

  expect(statements.map(({ expandedSQL }) => expandedSQL.length < 100)).toEqual([true, true, true]);
  expect(await db.stale.sql`select * from t`).toEqual([{ a: 100_000 }]);
});

it("the WAL stays small while read and write transactions follow without a gap", async () => {
  const cluster = await VirtualCluster.start(schema, { limits: { checkpointFrames: 4 } });
  const db = cluster.leader;
  const { engine } = db;
  const { directory } = engine;
  const begin = engine.beginCheckpoint.bind(engine);
  vi.spyOn(engine, "beginCheckpoint").mockImplementation(() => {
    const checkpoint = begin();
    engine.openView();
    return checkpoint;
  });
  const write = () =>
    db.transaction(async (tx) => {
      await tx.sql`insert into t values (1)`;
      await sleep(cluster, 3);
    });

  await cluster.settle(Promise.all(Array.from({ length: 60 }, write)));

  expect(statSync(join(directory, "open-wal")).size).toBeLessThan(40 * FRAME_BYTES);
  await expectEqualFiles(cluster);
});

it("the WAL of the leader does not grow to the size of an imported file", async () => {
  const from = join(temporaryDirectory(), "old.db");
  using source = new DatabaseSync(from);
  source.exec("pragma synchronous = off; create table t as select zeroblob(4096 * 950) as a");

  const cluster = await VirtualCluster.start([], { from, limits: { checkpointFrames: 250 } });

  const wal = statSync(join(cluster.leader.engine.directory, "open-wal"));
  expect(wal.size).toBeLessThan(800 * FRAME_BYTES);
  await expectEqualFiles(cluster);
});

it("writes slow down during a slow checkpoint, instead of stopping until its end", async () => {
  const cluster = await VirtualCluster.start(schema, { limits: { checkpointFrames: 400 } });
  const { leader, clock } = cluster;
  const { engine } = leader;
  const begin = engine.beginCheckpoint.bind(engine);
  vi.spyOn(engine, "beginCheckpoint").mockImplementationOnce(() => {
    const { chunks, end } = begin();
    return { chunks, end: (isStored) => clock.schedule(clock.now() + 1000, () => end(isStored)) };
  });
  const endedAtMs = [clock.now()];
  const write = async (): Promise<void> => {
    for (let done = 0; done < 200; done += 1) {
      await leader.sql`insert into t values (zeroblob(32000))`;
      endedAtMs.push(clock.now());
    }
  };

  await cluster.settle(write());

  const pausesMs = endedAtMs.slice(1).map((atMs, at) => atMs - (endedAtMs[at] ?? 0));
  expect(Math.max(...pausesMs)).toBe(50);
  await expectEqualFiles(cluster);
});

it.each([
  { limit: "number", node: { stateLimits: { maxInFlight: 8 } }, length: 1 },
  { limit: "size", node: { limits: { maxUncommittedBytes: 2 ** 21 } }, length: 500_000 },
])("a transaction commits while waiting writes are at their $limit limit", async (given) => {
  const cluster = await VirtualCluster.start(schema, { node: given.node });
  const db = cluster.leader;
  const tx = db.router.begin();
  const insert = [{ sql: "insert into t values (1)" }];
  await cluster.settle(tx.execute(insert));
  const write = () => db.sql`insert into t values (length(${"x".repeat(given.length)}))`;
  const writes = Promise.allSettled(Array.from({ length: 20 }, write));

  await cluster.settle(tx.execute(insert));
  await cluster.settle(tx.commit());

  const last = (await cluster.settle(writes)).at(-1);
  expect(last).toMatchObject({ reason: { code: "QUORATE_BUSY" } });
});
