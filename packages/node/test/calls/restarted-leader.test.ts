// A leader runs a forwarded request, and stops before it responds. A duplicate of the request then
// reaches its next process, which must not claim that the request has no effect.
import type { Message } from "@quorate/contracts";
import { rejectionOf } from "@quorate/testkit/rejection";
import { expect, test } from "vitest";
import { Cluster, counters, hit, members, type Node } from "../support/state-cluster.ts";

/** Returns the error of `send` on a follower, and that follower after the cluster has recovered. */
async function duplicated(send: (follower: Node) => Promise<unknown>, disk: "kept" | "lost") {
  const cluster = new Cluster();
  for (const id of members) await cluster.start(id);
  await cluster.clock.run(2_000);
  const { leader } = cluster;
  const id = members.find((member) => member !== leader) ?? leader;
  await cluster.node(id).close();
  const transport = cluster.network.transport(id);
  const requests: Message[] = [];
  const follower = await cluster.start(id, counters, {
    transport: {
      maxMessageBytes: transport.maxMessageBytes,
      start: (receiver) => transport.start(receiver),
      setPeers: (peers) => transport.setPeers(peers),
      close: () => transport.close(),
      send(message) {
        if (message.type === "callRequest") requests.push(message);
        transport.send(message);
      },
    },
  });
  await cluster.settle(follower.call.counters.add({ name: "other", by: 1 }));
  requests.length = 0;
  cluster.isLost = ({ type, to }) => to === id && /append|callResponse/i.test(type);
  const ended = rejectionOf(send(follower));
  await cluster.clock.run(20);
  await cluster.node(leader).close();
  if (disk === "lost") cluster.loseDisk(leader);
  // An election would complete a command. But a new disk admits no call before it has a leader.
  cluster.isLost = ({ type }) => disk === "kept" && /vote/i.test(type);
  await cluster.start(leader);
  await cluster.clock.run(disk === "kept" ? 20 : 2_000);
  for (const request of requests.splice(0)) transport.send(request);
  const error = await cluster.settle(ended);
  cluster.isLost = () => false;
  await cluster.clock.run(3_000);
  return { error, follower, cluster };
}

test("a restarted leader does not deny a command that it has committed", async () => {
  const { error, follower, cluster } = await duplicated(
    ({ call }) => call.counters.add(hit, { timeoutMs: 400 }),
    "kept",
  );
  expect(await cluster.settle(follower.read.counters.get(hit.name))).toBe(1);
  expect(error).toMatchObject({ outcome: "unknown" });
});

test.each(["kept", "lost"] as const)(
  "a restarted leader does not deny a change that it has committed: its disk is %s",
  async (disk) => {
    const { error, follower } = await duplicated(
      ({ raft }) => raft.changeMembership([{ type: "addLearner", id: "d" }], { forward: true }),
      disk,
    );
    expect(follower.raft.currentStatus().configuration.learners).toContain("d");
    expect(error).toMatchObject({ outcome: "unknown" });
  },
);
