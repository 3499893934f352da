// A driver starts its node early, and decides whether the cluster may begin an empty database.

import { QuorateError } from "@quorate/contracts";
import { expect, it } from "vitest";
import { hashOfFile } from "../src/start/read-without-trace.ts";
import { sqliteFile } from "./support/plain-sqlite.ts";
import { expectEverywhere, watch } from "./support/steps.ts";
import { members, VirtualCluster } from "./support/virtual-cluster.ts";

const loss = new QuorateError({
  code: "QUORATE_STORAGE_MISMATCH",
  message: "lost",
  hint: "restore",
});
const afterLoss = { creation: { loss, mayBeginEmpty: () => true } };

it("the nodes wait without a warning until one of them may begin an empty database", async () => {
  const cluster = new VirtualCluster();
  const allowed = new Set<string>();
  const starts = members.map((id) =>
    cluster.start(id, { creation: { mayBeginEmpty: () => allowed.has(id) } }),
  );
  const started = watch(Promise.race(starts));

  await cluster.clock.run(4000);
  expect(started.isSettled).toBe(false);
  expect(cluster.problems).toEqual([]);

  allowed.add("b");
  await cluster.settle(Promise.all(starts));
});

it("no node begins an empty database if one of them has had a database before", async () => {
  const cluster = new VirtualCluster();
  const starts = [cluster.start("a", afterLoss), cluster.start("b"), cluster.start("c")];
  const started = watch(Promise.race(starts));

  await cluster.clock.run(4000);

  expect(started.isSettled).toBe(false);
  expect(cluster.problems).toContainEqual(
    expect.objectContaining({ member: "a", hint: "restore" }),
  );
});

it("after a loss, the backup of one node is imported, and every node has its hash", async () => {
  const cluster = new VirtualCluster();
  const from = sqliteFile("create table t as select 1 as a");
  const waiting = [cluster.start("a", afterLoss), cluster.start("b", afterLoss)];

  const all = await cluster.settle(Promise.all([...waiting, cluster.start("c", { from })]));

  await expectEverywhere(cluster, "select a from t", [{ a: 1 }]);
  const hash = await hashOfFile(from, () => false);
  expect(all.map(({ engine }) => engine.summary.catalog.importedHash)).toEqual([hash, hash, hash]);
});
