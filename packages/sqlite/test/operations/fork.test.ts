// Members with databases that have each run alone, and then find each other.

import { expect, it } from "vitest";
import { databasePath } from "../../src/pages/file-names.ts";
import { queryFile } from "../support/plain-sqlite.ts";
import { sleep } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

it.each([false, true])("a fork commits nothing until it ends (worker: %s)", async (hasWorker) => {
  const cluster = new VirtualCluster({ hasWorker, timeoutMs: 1000 });
  cluster.isLost = () => true;
  const afterRunningAlone = async (id: string) => {
    await cluster.settle(cluster.start(id, { node: { members: { [id]: id } } }));
    await cluster.crash(id);
    const db = await cluster.settle(cluster.start(id));
    await cluster.settle(db.execute(`create table t as select '${id}' as id`));
    return db;
  };
  const a = await afterRunningAlone("a");
  const b = await afterRunningAlone("b");

  const interrupted = a.transaction(async (tx) => {
    await tx.sql`delete from t`;
    cluster.isLost = () => false;
    await sleep(cluster, 4000);
  });

  await expect(cluster.settle(interrupted)).rejects.toMatchObject({ code: expect.any(String) });
  for (const sql of ["delete from t", "select * from t"]) {
    await expect.soft(cluster.settle(b.execute(sql))).rejects.toThrow("another cluster");
  }
  await cluster.settle(b.close({ timeoutMs: 10_000 }));
  const { engine } = b;
  const { directory } = engine;
  const file = databasePath({ directory, generation: engine.generation });
  expect(queryFile(file, "select * from t")).toEqual([{ id: "b" }]);
  expect(await cluster.settle(a.sql`select * from t`)).toEqual([{ id: "a" }]);
});
