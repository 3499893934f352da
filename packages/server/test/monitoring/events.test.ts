// `GET /v1/events`: the summary of an election, sampling, and readers that are slow or reconnect.

import { expect, test } from "vitest";
import {
  dropped,
  epochMs,
  eventsIn,
  unreachable,
  VirtualCluster,
} from "../support/virtual-cluster.ts";

const connected = { type: "peerConnected", peer: "n2" } as const;

test("after a failover every node has the same summary of the election, even a node that starts later", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.write();
  await cluster.kill("n1");
  const killedAtMs = epochMs + cluster.clock.now();
  await cluster.clock.run(1000);
  await cluster.startEmpty("n1");
  await cluster.clock.run(1000);
  const { lastElection, leader, term } = await cluster.status("n2");
  expect(lastElection).toMatchObject({
    term,
    leaderId: leader?.id,
    reason: "leaderSilent",
    previousLeaderId: "n1",
  });
  expect(lastElection).toMatchObject({
    rounds: 1,
    asked: ["n1", expect.any(String)],
    votes: ["n2", "n3"],
  });
  const { silentMs = 0, startedAtMs = 0, committedAtMs = 0 } = lastElection ?? {};
  expect(Math.abs(startedAtMs - silentMs - killedAtMs)).toBeLessThan(10);
  const { leaderless: _ownView, ...shared } = lastElection ?? {};
  for (const id of ["n1", "n2", "n3"]) {
    const summary = (await cluster.events(id)).findLast(({ type }) => type === "electionCompleted");
    expect(summary).toMatchObject({
      ...shared,
      node: id,
      text: expect.stringContaining(`first commit came ${committedAtMs - startedAtMs} ms after`),
    });
  }
});

test("a transfer and the first election have their own reasons", async () => {
  await using cluster = await VirtualCluster.start();
  await cluster.lead("n2");
  const elections = (await cluster.events("n3")).filter(({ type }) => type === "electionCompleted");
  expect([elections[0], elections.at(-1)]).toMatchObject([
    { reason: "start" },
    { reason: "transfer", previousLeaderId: "n1" },
  ]);
});

test.each([true, false])(
  "a node without a quorum records nothing while nothing changes (preVote %s)",
  async (preVote) => {
    await using cluster = await VirtualCluster.start({ raft: { preVote } });
    cluster.loses = () => true;
    cluster.report("n2", unreachable("n1"));
    // After 5 s without a leader, the node says why, once.
    await cluster.clock.run(7000);
    const before = await cluster.events("n2");
    await cluster.clock.run(5000);
    cluster.report("n2", unreachable("n1"));
    expect(await cluster.events("n2")).toEqual(before);
  },
);

test("a recurring event is recorded once a minute with its repeats, and a flood of variants is bounded", async () => {
  await using cluster = await VirtualCluster.start();
  for (let i = 0; i < 1000; i += 1) {
    cluster.report("n1", dropped);
    cluster.report("n1", {
      type: "peerRejected",
      peer: `x${i}`,
      from: `h:${i}`,
      code: "X",
      detail: "a\nb",
    });
  }
  cluster.clock.skip(60_000);
  cluster.report("n1", dropped);
  const events = await cluster.events("n1");
  expect(events.filter(({ type }) => type === "messagesDropped")).toMatchObject([
    { count: 7 },
    { repeats: 999 },
  ]);
  expect(events.filter(({ text }) => /^X: .*a b$/.test(text))).toHaveLength(65);
  expect(cluster.service("n1").node.monitor.links.peers.size).toBe(256);
});

test("Last-Event-ID continues a stream, and an id of another process replays everything", async () => {
  await using cluster = await VirtualCluster.start();
  const all = await cluster.events("n1");
  expect(await cluster.events("n1", { "last-event-id": all.at(-2)?.id ?? "" })).toEqual(
    all.slice(-1),
  );
  expect(await cluster.events("n1", { "last-event-id": "17" })).toEqual(all);
  expect(await cluster.events("n1", { "last-event-id": "9000000000000000" })).toEqual(all);
  expect(await cluster.events("n1", { "last-event-id": "17@00000000000000aa" })).toEqual(all);
  expect((await cluster.get("n1", "/v1/events?follow=maybe")).status).toBe(400);
});

test("a slow reader receives the number of events that it missed, and its stream ends with the node", async () => {
  await using cluster = await VirtualCluster.start();
  const reader = (await cluster.fetch("http://n1.test/v1/events")).body?.getReader();
  const next = async () => eventsIn(new TextDecoder().decode((await reader?.read())?.value));
  expect((await next())[0]).toMatchObject({ type: "started", timeMs: epochMs });
  for (let i = 0; i < 600; i += 1) cluster.report("n1", connected);
  const received = [];
  while (received.length < 500) received.push(...(await next()));
  const missed = 600 - received.filter(({ type }) => type === "peerConnected").length;
  expect(received.filter(({ type }) => type === "eventsDropped")).toMatchObject([
    { count: missed },
  ]);
  expect((await cluster.get("n1", "/metrics")).text).toMatch(
    new RegExp(`^quorate_events_dropped_total.* ${missed}$`, "m"),
  );
  await cluster.kill("n1");
  expect(await reader?.read()).toMatchObject({ done: true });
});

test("the number of readers is limited, and one that leaves makes room", async () => {
  await using cluster = await VirtualCluster.start();
  const open = () => cluster.fetch("http://n1.test/v1/events");
  const [first] = await Promise.all(Array.from({ length: 64 }, open));
  expect(await (await open()).json()).toMatchObject({ code: "QUORATE_BUSY" });
  const headers = { "last-event-id": "1" };
  const resumed = await cluster.fetch("http://n1.test/v1/events", { headers });
  expect([resumed.status, await resumed.text()]).toEqual([200, ""]);
  await first?.body?.cancel();
  expect((await open()).status).toBe(200);
});
