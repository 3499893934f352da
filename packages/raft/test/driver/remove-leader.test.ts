// Tests the production guide's procedure for removing a leader, which is to call
// `transferLeadership()` and then immediately call `changeMembership()`.
import { faultyNetwork } from "@quorate/memory";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, expect, test } from "vitest";
import { TestCluster } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

async function started() {
  cluster = new TestCluster(3);
  const network = faultyNetwork({ clock: cluster.clock, random: () => 0.5 });
  network.set({}, { delayMs: [1, 1] });
  for (const id of cluster.ids) {
    const transport = network.wrap(cluster.network.transport(id));
    await cluster.start(id, { transport, onEvent() {} });
  }
  const old = await cluster.elect();
  await cluster.clock.run(100);
  const [next = "", third = ""] = cluster.ids.filter((id) => id !== old);
  return { network, old, next, third };
}

test.each(["old", "next", "third"] as const)(
  "it works when called on the %s node",
  async (name) => {
    const { network, ...ids } = await started();
    // Delay messages from the new leader to the third node, so that the third node learns of the
    // transfer from the old leader before it has heard from the new one.
    network.set({ from: ids.next, to: ids.third }, { delayMs: [40, 40] });
    const node = cluster.node(ids[name]);
    const remove = async () => {
      await node.transferLeadership(ids.next, { forward: true });
      return await node.changeMembership([{ type: "remove", id: ids.old }], { forward: true });
    };
    const { configuration } = await cluster.clock.settle(remove());
    expect(configuration.voters).toEqual([ids.next, ids.third]);
  },
);

test("a change that's still too early at half its timeout is rejected with no effect", async () => {
  const { network, old, next, third } = await started();
  network.set({ from: third, to: next }, { delayMs: [100, 100] });
  const node = cluster.node(next);
  const remove = async () => {
    await node.transferLeadership(next, { forward: true });
    return await node.changeMembership([{ type: "remove", id: old }], { timeoutMs: 100 });
  };
  expect(await cluster.clock.settle(rejectionOf(remove()))).toMatchObject({
    outcome: "none",
    retryable: true,
    details: { reason: "awaitingVoters" },
  });
  await cluster.clock.run(500);
  expect(node.currentStatus().configuration.voters).toContain(old);
});

test.each([{}, { forward: false }])("a follower rejects both calls with %j", async (options) => {
  const { old, next, third } = await started();
  const node = cluster.node(third);
  const rejection = { code: "QUORATE_NOT_LEADER", outcome: "none", details: { leaderId: old } };
  const transfer = rejectionOf(node.transferLeadership(next, options));
  const change = rejectionOf(node.changeMembership([{ type: "remove", id: next }], options));
  expect(await cluster.clock.settle(transfer)).toMatchObject(rejection);
  expect(await cluster.clock.settle(change)).toMatchObject(rejection);
});
