// Tests a SQL write that's put on hold because several leaders were lost while running it.

import { expect, test } from "vitest";
import { members, VirtualCluster } from "../support/virtual-cluster.ts";

/** Starts a write on a follower. The first three leaders that run it are cut off for a while. */
async function hold(timeoutMs: number) {
  const cluster = new VirtualCluster();
  const { clock, network } = cluster;
  let runs = 0;
  const lose = (id: string): number => {
    const healOnceReplaced = (): void => {
      const leads = members.some((other) => other !== id && roleOf(other) === "leader");
      if (leads) network.heal();
      else clock.schedule(clock.now() + 5, healOnceReplaced);
    };
    runs += 1;
    if (runs > 3) return 1;
    cluster.isolate(id);
    clock.schedule(clock.now() + 5, healOnceReplaced);
    return 1;
  };
  const roleOf = (id: string) => cluster.member(id).node.raft.currentStatus().role;
  const start = (id: string) =>
    cluster.start(id, { setup: (connection) => connection.function("lose", () => lose(id)) });
  await cluster.settle(Promise.all(members.map(start)));
  await cluster.settle(cluster.leader.migrate(["create table t (n, secret)"]));
  const writing = cluster.follower.execute("insert into t values (lose(), 'x')", [], { timeoutMs });
  return { cluster, ending: await cluster.settle(writing.catch((error: unknown) => error)) };
}

test("a write that times out during the hold is named, without its values", async () => {
  const { cluster, ending } = await hold(10_000);
  const command = "insert into t values (lose(), ?)";
  expect(ending).toMatchObject({ retryable: false, outcome: "unknown", details: { command } });
  expect(cluster.problems).toContainEqual(
    expect.objectContaining({ type: "incident", detail: expect.stringContaining(command) }),
  );
});

test("a write that waits out the hold succeeds", async () => {
  const { ending } = await hold(60_000);
  expect(ending).toMatchObject({ changes: 1 });
});
