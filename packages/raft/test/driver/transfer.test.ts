// Tests leadership transfer (thesis 3.10).
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { TestCluster, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

test("a transfer resolves once the chosen node has become leader", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  await cluster.clock.run(60);
  const target = cluster.ids.find((other) => other !== id) ?? "";
  const transferred = cluster.node(id).transferLeadership(target);
  await cluster.clock.run(10);
  expect(await transferred).toEqual({ leaderId: target, term: 2 });
  expect(cluster.node(target).currentStatus().role).toBe("leader");
});

test("proposals made during a transfer are rejected and have no effect", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  cluster.isolate(id);
  const leader = cluster.node(id);
  const aborted = rejectionOf(leader.transferLeadership());
  expect(await rejectionOf(leader.propose(word("x")))).toMatchObject({
    code: "QUORATE_NO_LEADER",
    outcome: "none",
  });
  await cluster.clock.run(1_000);
  expect(await aborted).toMatchObject({ outcome: expect.stringMatching(/none|unknown/) });
});

test("a membership change during a transfer fails with an error naming the target", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const target = cluster.ids.find((other) => other !== id) ?? "";
  const transferred = cluster.node(id).transferLeadership(target);
  expect(
    await rejectionOf(cluster.node(id).changeMembership([{ type: "addLearner", id: "n4" }])),
  ).toMatchObject({
    code: "QUORATE_NO_LEADER",
    message: expect.stringMatching(`"${id}" is transferring .*"${target}"`),
    details: { transferringTo: target },
  });
  await cluster.clock.run(100);
  await transferred;
});

test("an impossible transfer is rejected with an explanation", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const other = cluster.ids.find((one) => one !== id) ?? "";
  await cluster.clock.run(60);
  expect(await rejectionOf(cluster.node(id).transferLeadership("n9"))).toMatchObject({
    code: "QUORATE_TRANSFER_REJECTED",
    message: expect.stringMatching(/"n9".*isn't a voter/),
  });
  expect(await rejectionOf(cluster.node(other).transferLeadership())).toMatchObject({
    code: "QUORATE_NOT_LEADER",
  });
});

test("if a leader transfers and closes, the next write only waits for lease expiry", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  await cluster.clock.run(60);
  const leaving = cluster.node(id);
  const closed = leaving
    .transferLeadership()
    .catch(() => {})
    .then(() => leaving.close());
  await cluster.clock.run(10);
  await closed;
  const written = cluster.node(otherLeader(id) ?? "").propose(word("x"));
  await cluster.clock.run(25);
  expect((await written).result).toBe(1);
});

test("if a leader closes without a transfer, writes wait for an election timeout", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  await cluster.clock.run(60);
  await cluster.node(id).close({ timeoutMs: 0 });
  await cluster.clock.run(90);
  expect(otherLeader(id)).toBeUndefined();
  await cluster.clock.run(1_000);
  expect(otherLeader(id)).toBeDefined();
});

function otherLeader(id: string): string | undefined {
  return cluster.ids.find(
    (other) => other !== id && cluster.node(other).currentStatus().role === "leader",
  );
}

test("if the target doesn't take over, the transfer aborts and the leader carries on", async () => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  const target = cluster.ids.find((other) => other !== id) ?? "";
  await cluster.node(target).close({ timeoutMs: 0 });
  const aborted = rejectionOf(cluster.node(id).transferLeadership(target));
  await cluster.clock.run(400);
  expect(await aborted).toMatchObject({
    code: "QUORATE_TRANSFER_ABORTED",
    details: { to: target },
  });
  const written = cluster.node(id).propose(word("x"));
  await cluster.clock.run(10);
  expect((await written).result).toBe(1);
});

test.each([
  { target: "was told to start an election", commands: [], outcome: "unknown" },
  { target: "is missing entries", commands: [word("x")], outcome: "none" },
])("aborting a transfer whose target $target has outcome $outcome", async (row) => {
  cluster = await TestCluster.started(3);
  const id = await cluster.elect();
  await cluster.clock.run(60);
  const target = cluster.ids.find((other) => other !== id) ?? "";
  cluster.isolate(target);
  const written = row.commands.map((command) => cluster.node(id).propose(command));
  await cluster.clock.run(10);
  await Promise.all(written);
  const aborted = rejectionOf(cluster.node(id).transferLeadership(target));
  await cluster.clock.run(400);
  expect(await aborted).toMatchObject({ code: "QUORATE_TRANSFER_ABORTED", outcome: row.outcome });
});
