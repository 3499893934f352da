// A script is not atomic, so its error must tell whether the script can simply run again.

import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { expectEverywhere } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const insert = "insert into t values (1)";

it.each([
  [insert, "unknown", 1],
  [`begin; ${insert}; commit`, "unknown", 1],
  [`${insert}; begin; ${insert}`, "unknown", 1],
  [`begin; ${insert}`, "none", 0],
  [`select 1; begin; ${insert}; rollback`, "none", 0],
])("a script that fails after `%s` has the outcome %s", async (start, outcome, n) => {
  const cluster = await VirtualCluster.start(["create table t (a)"]);

  const script = libsql(cluster.follower).executeMultiple(`${start}; delete from missing`);

  await expect(cluster.settle(script)).rejects.toMatchObject({ code: "SQLITE_ERROR", outcome });
  await expectEverywhere(cluster, "select count(*) as n from t", [{ n }]);
});
