// Every node reports the same facts about the cluster: elections, and the view of the leader.

import { expect, test } from "vitest";
import { epochMs, ids, VirtualCluster } from "./virtual-cluster.ts";

const closed = {
  type: "peerDisconnected",
  peer: "n1",
  code: "QUORATE_PEER_UNREACHABLE",
  detail: "closed",
} as const;

/** Returns a cluster whose idle leader n1 has sent its last heartbeat 200 ms ago. */
async function idleCluster(): Promise<VirtualCluster> {
  const cluster = await VirtualCluster.start({ raft: { adaptive: true } });
  await cluster.clock.run(3000);
  const heartbeat = Promise.withResolvers<void>();
  cluster.loses = ({ type }) => {
    if (type === "heartbeatRequest") heartbeat.resolve();
    return false;
  };
  await cluster.settle(heartbeat.promise);
  await cluster.clock.run(200);
  return cluster;
}

test("the pause of an idle cluster begins when the leader's connection closes", async () => {
  await using cluster = await idleCluster();
  await cluster.kill("n1");
  const killedAtMs = epochMs + cluster.clock.now();
  for (const id of ["n2", "n3"]) cluster.report(id, closed);
  await cluster.clock.run(1000);
  const { lastElection } = await cluster.status("n2");
  expect(lastElection?.pauseMs).toBe((lastElection?.committedAtMs ?? 0) - killedAtMs);
  expect(lastElection?.disconnectedAtMs).toBe(killedAtMs);
});

test("a connection that closes after a missed heartbeat does not shorten the pause", async () => {
  await using cluster = await idleCluster();
  await cluster.kill("n1");
  const lastHeartbeatAtMs = epochMs + cluster.clock.now() - 200;
  await cluster.clock.run(100);
  for (const id of ["n2", "n3"]) cluster.report(id, closed);
  await cluster.clock.run(1000);
  const { lastElection } = await cluster.status("n2");
  const pausedAtMs = (lastElection?.committedAtMs ?? 0) - (lastElection?.pauseMs ?? 0);
  expect(Math.abs(pausedAtMs - lastHeartbeatAtMs)).toBeLessThan(3);
  expect(lastElection?.disconnectedAtMs).toBeUndefined();
});

test("only the first election of a cluster needs all votes", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.lead("n2");
  const elections = (await cluster.events("n3")).filter(({ type }) => type === "electionCompleted");
  expect(elections[0]).toMatchObject({ isFirst: true, previousTerm: 0, votes: ids });
  expect(elections.at(-1)).toMatchObject({ isFirst: false });
});

test("an election names the term of the previous leader, so lost terms can be counted", async () => {
  await using cluster = await VirtualCluster.start({ raft: { preVote: false } });
  const { term: previousTerm } = await cluster.status("n1");
  await cluster.kill("n1");
  cluster.loses = () => true;
  await cluster.clock.run(2000);
  cluster.loses = () => false;
  await cluster.clock.run(3000);
  const { lastElection, term } = await cluster.status("n2");
  expect(term).toBeGreaterThan(previousTerm + 1);
  expect(lastElection).toMatchObject({ term, previousTerm });
});

test("a follower reports how far its clock is ahead of the winner's clock", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.startEmpty("n3", { wallClock: () => epochMs + cluster.clock.now() + 30_000 });
  await cluster.clock.run(2000);
  expect((await cluster.status("n3")).lastElection?.clockOffsetMs).toBe(30_000);
  expect((await cluster.status("n2")).lastElection?.clockOffsetMs).toBeUndefined();
});

test("a follower passes on the leader's view of the members, and its refusal of writes", async () => {
  await using cluster = await VirtualCluster.start();
  for (const id of ids) cluster.fullDisks.add(id);
  await cluster.clock.run(200);
  const { json } = await cluster.settle(cluster.get("n2", "/v1/status/leader"));
  expect(json.leader).toMatchObject({
    id: "n1",
    tolerates: 1,
    members: ids.map((id) => ({ id, state: "ok" })),
    problems: [{ code: "QUORATE_STORAGE_FULL", refusesWrites: true }],
  });
});

test("a follower passes on no view if its leader does not respond", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.loses = () => true;
  const { json } = await cluster.settle(cluster.get("n2", "/v1/status/leader"));
  expect(json.leader).toBeNull();
});

test("a node reports its last minute to a caller that has never asked before", async () => {
  await using cluster = await VirtualCluster.start();
  const latest = async () => (await cluster.get("n2", "/v1/status/minute")).json.samples?.at(-1);
  await expect.poll(latest).toMatchObject({ role: "follower", leaderId: "n1" });
});
