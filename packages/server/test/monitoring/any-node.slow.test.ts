// Every node reports the same facts about the cluster: elections, and the view of the leader.

import { expect, test } from "vitest";
import { epochMs, ids, VirtualCluster } from "../support/virtual-cluster.ts";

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

async function leaderlessMsOf(cluster: VirtualCluster, id: string): Promise<number> {
  const { lastElection } = await cluster.status(id);
  const { fromMs = NaN, untilMs = NaN } = lastElection?.leaderless ?? {};
  return untilMs - fromMs;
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

test("a leader that is killed just before its next heartbeat still has a pause", async () => {
  await using cluster = await idleCluster();
  await cluster.clock.run(40);
  await cluster.kill("n1");
  await cluster.clock.run(30);
  for (const id of ["n2", "n3"]) cluster.report(id, closed);
  await cluster.clock.run(1000);
  expect((await cluster.status("n2")).lastElection?.pauseMs).toBeGreaterThan(0);
});

test("a connection that closes after a missed heartbeat does not date the pause", async () => {
  await using cluster = await idleCluster();
  await cluster.kill("n1");
  const lastHeartbeatAtMs = epochMs + cluster.clock.now() - 200;
  await cluster.clock.run(120);
  for (const id of ["n2", "n3"]) cluster.report(id, closed);
  await cluster.clock.run(1000);
  const { lastElection } = await cluster.status("n2");
  expect(Math.abs((lastElection?.leaderless?.fromMs ?? 0) - lastHeartbeatAtMs)).toBeLessThan(3);
  expect(lastElection?.disconnectedAtMs).toBeUndefined();
  expect(lastElection?.pauseMs).toBeUndefined();
});

test("a winner that was cut off from a working leader reports no pause", async () => {
  await using cluster = await idleCluster();
  cluster.loses = ({ from, to }) => from !== "n3" && to !== "n3";
  cluster.report("n2", closed);
  await cluster.clock.run(5000);
  await cluster.kill("n1");
  cluster.loses = ({ from, type }) => from === "n3" && type === "preVoteRequest";
  await cluster.clock.run(2000);
  const { lastElection } = await cluster.status("n2");
  expect(lastElection).toMatchObject({ leaderId: "n2", disconnectedAtMs: expect.any(Number) });
  expect(lastElection?.pauseMs).toBeUndefined();
  expect(await leaderlessMsOf(cluster, "n2")).toBeGreaterThan(5000);
  expect(await leaderlessMsOf(cluster, "n3")).toBeLessThan(1500);
});

test("a leader that loses its majority leaves the pause unknown", async () => {
  await using cluster = await idleCluster();
  cluster.loses = ({ from, to, type }) =>
    to === "n1" || (from === "n1" && type === "preVoteRequest");
  await cluster.clock.run(4000);
  const { lastElection } = await cluster.status("n2");
  expect(lastElection).toMatchObject({ previousLeaderId: "n1", reason: "leaderSilent" });
  expect(lastElection?.pauseMs).toBeUndefined();
});

test("a node that starts after an election was not leaderless in it", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.startEmpty("n3");
  await cluster.clock.run(2000);
  const { lastElection } = await cluster.status("n3");
  expect(lastElection?.leaderId).toBe("n1");
  expect(lastElection?.leaderless).toBeUndefined();
});

test("a connection that closes right after a late heartbeat does not date the pause", async () => {
  await using cluster = await idleCluster();
  await cluster.kill("n1");
  await cluster.clock.run(150);
  for (const id of ["n2", "n3"]) {
    const { monitor } = cluster.service(id).node;
    const header = { from: "n1", to: id, term: 1 };
    const message = { type: "heartbeatRequest", ...header, commitIndex: 0, round: 0 } as const;
    monitor.onInput({ type: "message", message, now: cluster.clock.now() });
    cluster.report(id, closed);
  }
  await cluster.clock.run(1000);
  const { lastElection } = await cluster.status("n2");
  expect(lastElection?.previousLeaderId).toBe("n1");
  expect(lastElection?.pauseMs).toBeUndefined();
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

test("a follower passes on the leader's view of the members, and its rejection of writes", async () => {
  await using cluster = await VirtualCluster.start();
  for (const id of ids) cluster.fullDisks.add(id);
  await cluster.clock.run(200);
  const { json } = await cluster.settle(cluster.get("n2", "/v1/status/leader"));
  expect(json.leader).toMatchObject({
    id: "n1",
    tolerates: 1,
    members: ids.map((id) => ({ id, state: "ok" })),
    conditions: [{ code: "QUORATE_STORAGE_FULL", rejectsWrites: true }],
  });
});

test("a follower passes on no view if its leader does not respond", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.loses = () => true;
  const { json } = await cluster.settle(cluster.get("n2", "/v1/status/leader"));
  expect(json.leader).toBeNull();
});

test("a follower stays ready while only the application of its leader is silent", async () => {
  await using cluster = await VirtualCluster.start();
  cluster.loses = ({ type }) => type === "callRequest";
  expect(await cluster.settle(cluster.get("n2", "/readyz"))).toMatchObject({ status: 200 });
});

test("a node reports its last minute to a caller that has never asked before", async () => {
  await using cluster = await VirtualCluster.start();
  const latest = async () => (await cluster.get("n2", "/v1/status/minute")).json.samples?.at(-1);
  await expect.poll(latest).toMatchObject({ role: "follower", leaderId: "n1" });
});
