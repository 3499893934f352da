// Reads, checkpoints and failures while the leader has three pending versions of the same pages.

import { describe, expect, it } from "vitest";
import { expectEqualFiles } from "./support/equal-files.ts";
import { expectEverywhere, watch } from "./support/steps.ts";
import { VirtualCluster } from "./support/virtual-cluster.ts";

const schema = ["create table a (n); create table b (n); insert into a values (0)"];
const select = "select n, (select count(*) from b) as rows from a";

// The first write changes a page that the second leaves alone, and that the third changes again.
const writes = [
  ["update a set n = n + 1", "insert into b values (1)"],
  ["update a set n = n + 10"],
  ["update a set n = n + 100", "delete from b"],
];

describe.each([
  { committed: 0, expected: { n: 0, rows: 0 } },
  { committed: 1, expected: { n: 1, rows: 1 } },
  { committed: 2, expected: { n: 11, rows: 1 } },
])("if $committed of three batches are committed", ({ committed, expected }) => {
  it("only those are acknowledged and read, and the others survive a checkpoint", async () => {
    const { cluster, leader, calls } = await pending(committed);
    expect(await leader.stale.execute(select)).toMatchObject({ rows: [expected] });
    await cluster.settle(leader.node.takeSnapshot());
    expect(calls.filter(({ isSettled }) => isSettled)).toEqual(calls.slice(0, committed));
    expect(await leader.stale.execute(select)).toMatchObject({ rows: [expected] });

    cluster.isLost = () => false;
    await cluster.settle(leader.execute("update a set n = n + 1000"));

    await expectEverywhere(cluster, select, [{ n: 1111, rows: 0 }]);
    await expectEqualFiles(cluster);
  });

  it("a checkpoint stores only those", async () => {
    const { cluster, leader } = await pending(committed);
    await cluster.settle(leader.node.takeSnapshot());
    await cluster.crash(leader.node.id);
    cluster.isLost = () => false;
    await expectEverywhere(cluster, select, [expected]);

    await cluster.settle(cluster.start(leader.node.id));

    await expectEverywhere(cluster, select, [expected]);
    await expectEqualFiles(cluster);
  });
});

/** Runs the writes in a batch each. The followers then receive only the first `committed`. */
async function pending(committed: number) {
  const cluster = await VirtualCluster.start(schema);
  const { leader } = cluster;
  const lastCommitted = leader.node.raft.currentStatus().lastIndex + committed;
  let isAcknowledging = false;
  cluster.isLost = (message) =>
    message.type === "appendRequest"
      ? message.entries.some(({ index }) => index > lastCommitted)
      : message.type === "appendResponse" && !isAcknowledging;
  const calls = [];
  for (const statements of writes) {
    calls.push(watch(leader.batch(() => statements.map((sql) => ({ sql })))));
    await cluster.clock.run(5);
  }
  isAcknowledging = true;
  await cluster.clock.run(200);
  return { cluster, leader, calls };
}
