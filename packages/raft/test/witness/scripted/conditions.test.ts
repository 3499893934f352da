// Tests what a node reports about its witness, and that it only recomputes this after a change.

import { expect, test, vi } from "vitest";
import {
  ALONE,
  FOLDER,
  NO_TICKET,
  PAIR,
  refuse,
  ScriptedPair,
  TERM,
  TICKET,
} from "../../support/scripted-witness.ts";

const ONE_DISK = "QUORATE_ON_ONE_DISK";
const THREE = { voters: ["a", "b", "c"], learners: [] };

test.each(["a", "b"])("a commit doesn't recompute anything while %s leads", async (leaderId) => {
  const { a } = new ScriptedPair();
  a.core.leaderId = leaderId;
  await a.run();
  const configurationAt = vi.spyOn(a.core, "configurationAt");
  const status = vi.spyOn(a.core, "status");
  a.core.lastCommitted = { index: 11, term: TERM };
  await a.run();
  expect([configurationAt.mock.calls, status.mock.calls]).toEqual([[], []]);
});

test("each condition is published once, also while another one changes", async () => {
  const pair = new ScriptedPair();
  const { a, b } = pair;
  expect(a.codes).toEqual([]);
  b.before = refuse;
  await a.lead(ALONE);
  b.serve = () => undefined;
  await a.run(5000);
  expect(a.events).toMatchObject([
    { code: ONE_DISK, detail: expect.stringMatching(/"a" is running alone.*archived/) },
    { reason: "unreachable" },
    { reason: "optionMissing" },
  ]);
  expect(a.work.status).toEqual({ isReady: false, isOnOneDisk: true });
});

test("a leader's conditions end when it's deposed, and don't return with it", async () => {
  const { a } = new ScriptedPair();
  a.before = refuse;
  await a.lead(ALONE);
  a.core.leaderId = "b";
  await a.run();
  expect(a.codes).toEqual([]);
  a.core.leaderId = "a";
  a.turn();
  expect(a.codes).toEqual([ONE_DISK]);
});

test("a node that has stopped reports nothing and starts nothing", async () => {
  const { a, clock } = new ScriptedPair();
  await a.lead(ALONE);
  a.work.stop();
  a.requests.length = 0;
  a.commit(PAIR);
  a.core.committedConfiguration = ALONE;
  await a.run();
  expect([a.codes, a.requests, clock.dueTimesMs]).toEqual([[], [], []]);
  expect(a.work.status).toEqual({ isReady: false, isOnOneDisk: false });
});

test("a node that stops during a turn doesn't report a condition in that turn", async () => {
  const { b } = new ScriptedPair();
  b.commit(NO_TICKET);
  b.core.leaderId = "a";
  await b.run(10_000);
  b.work.stop();
  await b.run();
  expect(b.events).toEqual([]);
});

test("a problem isn't reported once there are three voters", async () => {
  const { a } = new ScriptedPair();
  a.before = refuse;
  await a.lead(THREE);
  await a.run(10_000);
  await a.run();
  expect(a.codes).toEqual([]);
});

test("a follower reports a missing ticket after following a leader for 10 s", async () => {
  const { a, b } = new ScriptedPair();
  b.commit(NO_TICKET);
  await b.run(20_000);
  for (const node of [a, b]) node.core.leaderId = "c";
  await a.run();
  await b.run(5000);
  b.areUploadsFailing = true;
  await b.run(4999);
  await b.run(1);
  expect(b.codes).toEqual([]);
  await b.run();
  await a.run();
  expect([a.codes, b.codes]).toEqual([[], ["QUORATE_WITNESS_UNUSABLE/noTicket"]]);
  expect(b.work.conditions[0]?.detail).toContain("hasn't created a ticket");
  b.commit(PAIR);
  await b.run();
  expect(b.codes).toEqual([]);
});

test.each([
  ["has just started", PAIR, /^witnessPending.*until 10 seconds.*,wait, or start node "a"/],
  ["doesn't have a ticket", NO_TICKET, /^witnessUnusable.*doesn't have a witness ticket/],
  ["is a learner", ALONE, /^partnerRanAlone.*node "a", which may have been running alone/],
  ["is being promoted", { ...PAIR, outgoing: ["a"] }, /^partnerRanAlone/],
  ["is being demoted", { ...PAIR, voters: ["a"], outgoing: ["a", "b"] }, /^partnerRanAlone/],
])("a node that %s explains why it can't continue alone", (_, configuration, advice) => {
  const { b } = new ScriptedPair();
  b.commit(configuration);
  expect(Object.values(b.work.advice ?? {}).join()).toMatch(advice);
});

test.each([ALONE, THREE])("the witness has no advice for the voters %j", (configuration) => {
  const { a } = new ScriptedPair();
  a.commit(configuration);
  expect(a.work.advice).toBeUndefined();
});

test("advice that could lose writes says so", async () => {
  const pair = await ScriptedPair.afterProbe();
  pair.objects.delete(`${FOLDER}${TICKET}/open`);
  await pair.a.claim();
  expect(pair.a.work.advice).toMatchObject({
    reason: "witnessUnusable",
    hint: expect.stringMatching(/^start node "b".*If its data is lost.*quorate recover.*lose any/),
  });
});
