// A write that waits on its own member, behind the transaction of an ORM, keeps all its guarantees.

import { QuorateError } from "@quorate/contracts";
import { Hono } from "hono";
import { expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { expectEverywhere, watch } from "../support/steps.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table t (a)"];
const insert = "insert into t values (1)";

it("a key that was retried in time does not run again after the wait", async () => {
  const node = { stateLimits: { keyWindowMs: 1000 } };
  const cluster = await VirtualCluster.start(schema, { node });
  const write = () => cluster.follower.execute(insert, [], { idempotencyKey: "once" });
  await cluster.settle(write());
  const transaction = await libsql(cluster.follower).transaction();

  const retried = write();
  await cluster.clock.run(4000);
  await transaction.commit();

  const error = { code: "QUORATE_RESULT_DISCARDED", outcome: "unknown" };
  await expect(cluster.settle(retried)).rejects.toMatchObject(error);
  await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
});

it("the write counts in the outcome of its HTTP request", async () => {
  const cluster = await VirtualCluster.start(schema);
  const db = cluster.follower;
  const routes = new Hono().post("/own", async () => {
    await db.execute(insert);
    throw new QuorateError({ code: "QUORATE_BUSY", message: "not now" });
  });
  const service = await HranaService.start(db, { routes });
  // The first write after the start of a server counts for all requests.
  await cluster.settle(db.execute(insert));
  const transaction = await libsql(db).transaction();

  const response = service.post("write", {}, { path: "/own" });
  await cluster.clock.run(100);
  await transaction.commit();

  expect(await cluster.settle(response)).toMatchObject({ outcome: "unknown" });
});

it("a client of Hrana that hangs costs one idle limit for all its transactions", async () => {
  const cluster = await VirtualCluster.start(schema);
  const service = await HranaService.start(cluster.follower);
  const send = (baton: string | null, sql: string) =>
    service.post("write", { baton, requests: [{ type: "execute", stmt: { sql } }] });
  const begun = Array.from({ length: 12 }, () => send(null, "begin"));
  for (const { baton } of await cluster.settle(Promise.all(begun))) watch(send(baton, insert));
  await cluster.clock.run(100);

  await cluster.settle(cluster.leader.execute(insert, [], { timeoutMs: 5500 }));

  await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
});
