// Tests that every call that fails on a removed node says that the node was removed, and isn't
// marked as retryable.
import { messageOf } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { afterEach, describe, expect, test } from "vitest";
import { withRemoval } from "../../src/calls/known-causes.ts";
import { TestCluster, type TestNode, word } from "../support/cluster.ts";

let cluster: TestCluster;
afterEach(() => cluster.close());

describe.each(["leaderId", "followerId"] as const)("after the node at %s is removed", (role) => {
  test.each<[string, (node: TestNode) => Promise<unknown>]>([
    ["a proposal", (node) => node.propose(word("a"))],
    ["a forwarded proposal", (node) => node.propose(word("a"), { forward: true })],
    ["a read", (node) => node.query("all", { forward: true })],
    ["a lease read", (node) => node.query("all", { consistency: "lease" })],
    ["a read with maxAgeMs", (node) => node.query("all", { consistency: "stale", maxAgeMs: 10 })],
    ["a read with minIndex", (node) => node.query("all", { consistency: "stale", minIndex: 99 })],
    ["a membership change", (node) => node.changeMembership([{ type: "remove", id: "n1" }])],
    ["a leadership transfer", (node) => node.transferLeadership()],
    ["ready", (node) => node.ready({ timeoutMs: 100 })],
  ])("%s fails with an error that mentions the removal once", async (_, call) => {
    cluster = new TestCluster(3);
    for (const each of cluster.ids) await cluster.start(each, { onEvent() {} });
    const { leader, [role]: id } = await cluster.roles();
    await cluster.clock.settle(leader.changeMembership([{ type: "remove", id }]));
    await cluster.clock.run(3000);
    const error = await cluster.clock.settle(rejectionOf(call(cluster.node(id))));
    expect(error).toMatchObject({
      message: expect.stringContaining(`"${id}" was removed from the cluster`),
      hint: expect.stringContaining("add it back"),
      retryable: false,
      outcome: "none",
    });
    const atNextEntrance = withRemoval(error, cluster.node(id));
    expect(messageOf(atNextEntrance).match(/was removed/g)).toHaveLength(1);
  });
});
