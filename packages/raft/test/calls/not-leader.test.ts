// A follower's rejection only suggests `forward: true` to callers who have that option.
import { expect, onTestFinished, test } from "vitest";
import { TestCluster, type TestNode, type TestOptions, word } from "../support/cluster.ts";

const calls = Object.entries<(node: TestNode) => Promise<unknown>>({
  propose: (node) => node.propose(word("a")),
  query: (node) => node.query("all"),
  changeMembership: (node) => node.changeMembership([{ type: "addLearner", id: "n4" }]),
  transferLeadership: (node) => node.transferLeadership(),
});

async function startCluster(options: TestOptions) {
  const cluster = new TestCluster(3);
  onTestFinished(() => cluster.close());
  for (const id of cluster.ids) await cluster.start(id, options);
  return { clock: cluster.clock, ...(await cluster.roles()) };
}

test.each(calls)("%s suggests forwarding to a library user", async (_, call) => {
  const { clock, follower, leaderId } = await startCluster({});
  await expect(clock.settle(call(follower))).rejects.toMatchObject({
    code: "QUORATE_NOT_LEADER",
    hint: `send the request to node "${leaderId}", or pass \`forward: true\``,
  });
});

test.each(calls)("%s doesn't suggest it to users of the other products", async (_, call) => {
  const { clock, follower, leaderId } = await startCluster({ owner: "quorate" });
  await expect(clock.settle(call(follower))).rejects.toMatchObject({
    code: "QUORATE_NOT_LEADER",
    hint: `send the request to node "${leaderId}"`,
  });
});
