// A follower's rejection only suggests `forward: true` to callers who have that option.
import { expect, onTestFinished, test } from "vitest";
import { TestCluster, type TestNode, type TestOptions, word } from "../support/cluster.ts";

type Call = (node: TestNode) => Promise<unknown>;

const dataCalls = Object.entries<Call>({
  propose: (node) => node.propose(word("a")),
  query: (node) => node.query("all"),
});
/** Users of every product make these calls themselves, through `node.raft`. */
const adminCalls = Object.entries<Call>({
  changeMembership: (node) => node.changeMembership([{ type: "addLearner", id: "n4" }]),
  transferLeadership: (node) => node.transferLeadership(),
});

async function startCluster(options: TestOptions) {
  const cluster = new TestCluster(3);
  onTestFinished(() => cluster.close());
  for (const id of cluster.ids) await cluster.start(id, options);
  return { clock: cluster.clock, ...(await cluster.roles()) };
}

test.each([...dataCalls, ...adminCalls])(
  "%s suggests forwarding to a library user",
  async (_, call) => {
    const { clock, follower, leaderId } = await startCluster({});
    await expect(clock.settle(call(follower))).rejects.toMatchObject({
      code: "QUORATE_NOT_LEADER",
      hint: `send the request to node "${leaderId}", or pass \`forward: true\``,
    });
  },
);

test.each(dataCalls)("%s doesn't suggest it to users of the other products", async (_, call) => {
  const { clock, follower, leaderId } = await startCluster({ owner: "quorate" });
  await expect(clock.settle(call(follower))).rejects.toMatchObject({
    code: "QUORATE_NOT_LEADER",
    hint: `send the request to node "${leaderId}"`,
  });
});

test.each(adminCalls)("%s suggests it to users of the other products too", async (_, call) => {
  const { clock, follower, leaderId } = await startCluster({ owner: "quorate" });
  await expect(clock.settle(call(follower))).rejects.toMatchObject({
    code: "QUORATE_NOT_LEADER",
    hint: `send the request to node "${leaderId}", or pass \`forward: true\``,
  });
});
