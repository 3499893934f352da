// Tests each step of a claim, and what happens when something else changes between two steps.

import { expect, test } from "vitest";
import { FOLDER, NEVER, refuse, ScriptedPair, TICKET } from "../../support/scripted-witness.ts";

const OPEN = `${FOLDER}${TICKET}/open`;
const OTHER_MARK = `${FOLDER}${TICKET}/process-other.0`;
const LISTS_TICKET = new RegExp(`list .*${TICKET}`);

test("a node that has met its partner wins with three requests, and keeps its mark", async () => {
  const pair = await ScriptedPair.afterProbe();
  expect(pair.b.work.advice).toBeUndefined();
  await pair.b.claim();
  expect(pair.b.core.won).toEqual([TICKET]);
  expect(pair.b.requests.map((request) => request.split(" ")[0])).toEqual(["list", "put", "list"]);
  expect(pair.marks).toEqual([expect.stringMatching(/\/process-\w+\.0$/)]);
  expect(pair.b.work.advice).toBeUndefined();
});

test("a node doesn't claim while its partner is fine, or while it's leaving", async () => {
  const { a, b } = await ScriptedPair.afterProbe();
  await a.run();
  b.leave();
  await b.claim();
  expect([...a.requests, ...b.requests]).toEqual([]);
});

test("if both nodes see each other's marks, the second voter withdraws", async () => {
  const pair = await ScriptedPair.afterProbe();
  const { a, b } = pair;
  const puts = [a.holdBack("before", /put/), b.holdBack("before", /put/)];
  await a.claim();
  await b.claim();
  const responses = [a.holdBack("after", /put/), b.holdBack("after", /put/)];
  for (const release of [...puts, ...responses]) await release();
  expect([...a.core.won, ...b.core.won]).toEqual([]);
  await pair.clock.run(1000);
  expect([a.count(/delete/), b.count(/delete/)]).toEqual([0, 1]);
  await pair.clock.run(1000);
  expect([a.core.won, b.core.won]).toEqual([[TICKET], []]);
  expect(b.work.advice).toMatchObject({ reason: "partnerRanAlone" });
});

test("a mark that arrives after the other node has won doesn't win too", async () => {
  const pair = await ScriptedPair.afterProbe();
  const put = pair.a.holdBack("before", /put/);
  await pair.a.claim();
  await pair.b.claim();
  await put();
  await pair.clock.run(1000);
  expect([pair.a.core.won, pair.b.core.won]).toEqual([[], [TICKET]]);
});

test("a delayed delete of an earlier mark doesn't remove the winning one", async () => {
  const pair = await ScriptedPair.afterProbe();
  const { b } = pair;
  const respond = b.holdBack("after", /put/);
  await b.claim();
  pair.put(OTHER_MARK);
  const remove = b.holdBack("before", /delete/);
  await respond();
  pair.objects.delete(OTHER_MARK);
  await pair.clock.run(7000);
  await remove();
  expect(b.core.won).toEqual([TICKET]);
  expect(pair.marks).toEqual([expect.stringMatching(/\.1$/)]);
});

test("a node withdraws its mark if the ticket is closed during the claim", async () => {
  const pair = await ScriptedPair.afterProbe();
  pair.a.before = (action) => action === "put" && pair.objects.delete(OPEN);
  await pair.a.claim();
  await pair.clock.run(1000);
  expect([pair.a.core.won, pair.paths]).toEqual([[], []]);
  expect(pair.a.work.advice?.detail).toContain("missing from the archive");
});

test("a node doesn't win if the listing leaves out its own mark", async () => {
  const pair = await ScriptedPair.afterProbe();
  pair.a.after = () => pair.objects.delete(`${FOLDER}${pair.marks[0]}`);
  await pair.a.claim();
  expect(pair.a.core.won).toEqual([]);
});

test.each(["closed", "marked"])("a node doesn't mark a ticket that's %s", async (state) => {
  const pair = await ScriptedPair.afterProbe();
  if (state === "closed") pair.objects.delete(OPEN);
  else pair.put(OTHER_MARK);
  await pair.a.claim();
  expect(pair.a.count(/put|delete/)).toBe(0);
});

test("a node doesn't mark the ticket if its partner returns during the first listing", async () => {
  const pair = await ScriptedPair.afterProbe();
  const { a } = pair;
  const respond = a.holdBack("after", /list/);
  await a.claim();
  await a.run();
  a.core.ticketToClaim = undefined;
  await respond();
  expect([a.requests.length, a.core.won, a.work.advice]).toEqual([1, [], undefined]);
  await a.claim();
  expect(a.core.won).toEqual([TICKET]);
});

test("a node that stops at any point after its last response doesn't win afterwards", async () => {
  const winsAtStop = new Set<number>();
  for (let steps = 0; steps < 60; steps += 1) {
    const { a, clock } = await ScriptedPair.afterProbe();
    const responded = Promise.withResolvers<void>();
    a.after = () => a.requests.length === 3 && responded.resolve();
    a.core.ticketToClaim = TICKET;
    a.turn();
    await responded.promise;
    for (let step = 0; step < steps; step += 1) await Promise.resolve();
    a.work.stop();
    const wins = a.core.won.length;
    winsAtStop.add(wins);
    await clock.run(0);
    expect(a.core.won).toHaveLength(wins);
  }
  expect(winsAtStop).toEqual(new Set([0, 1]));
});

test("a node that stops after writing its mark makes no further requests", async () => {
  const pair = await ScriptedPair.afterProbe();
  const { a } = pair;
  const respond = a.holdBack("after", /put/);
  await a.claim();
  a.work.stop();
  await respond();
  await a.run();
  expect([a.core.won, a.requests.length, pair.clock.dueTimesMs]).toEqual([[], 2, []]);
});

test("retries back off from 25 ms to 1 s, and start again for a new ticket", async () => {
  const { a, clock } = await ScriptedPair.afterProbe();
  const times: number[] = [];
  a.before = () => times.push(clock.now()) && refuse();
  await a.claim();
  await clock.run(3574);
  a.core.ticketToClaim = "next";
  await clock.run(30);
  const sinceFirst = times.map((timeMs) => timeMs - (times[0] ?? 0));
  expect(sinceFirst).toEqual([0, 25, 75, 175, 375, 775, 1575, 2575, 3575, 3600]);
  expect(a.work.advice).toBeUndefined();
});

test("a node reports the first error of each kind", async () => {
  const pair = await ScriptedPair.afterProbe();
  const { a } = pair;
  a.before = () => Promise.reject(new Error(`failure ${a.requests.length}`));
  await a.claim();
  await pair.clock.run(100);
  expect(a.work.advice).toEqual({
    reason: "witnessUnusable",
    detail: expect.stringMatching(/can't use the witness.*failure 1/),
    hint: expect.stringMatching(/^restore access to the archive, or start node "b"/),
  });
  a.before = () => {};
  pair.put(OTHER_MARK);
  await pair.clock.run(100);
  expect(a.work.advice?.reason).toBe("partnerRanAlone");
});

test("a retry notices entries that were uploaded while the bucket was unreachable", async () => {
  const pair = await ScriptedPair.afterProbe();
  const { a } = pair;
  a.before = () => NEVER;
  await a.claim();
  pair.upload(11);
  a.before = () => {};
  await pair.clock.run(5100);
  expect([a.count(LISTS_TICKET) > 1, pair.marks]).toEqual([true, []]);
});

test("a new process waits 10 s from its first turn before it claims", async () => {
  const { a, clock } = new ScriptedPair();
  await clock.run(500);
  await a.claim();
  await a.run(9999);
  await a.run(1);
  expect(a.requests).toEqual([]);
  await a.run();
  expect(a.core.won).toEqual([TICKET]);
});

test.each([
  ["a later segment", (pair: ScriptedPair) => pair.upload(11), /entries that.*\. If a copy/],
  ["a later snapshot", (pair: ScriptedPair) => pair.upload(11, "snapshots"), /^partnerRanAlone/],
  [
    "a restored cluster",
    (pair: ScriptedPair) => {
      pair.put("descents/next-cluster-2-cluster-2-0");
      pair.upload(3, "log", "next");
    },
    /^witnessUnusable.*replaced.*keep.*archive list.*drill.*out of.*aside.*hadn't been archived/,
  ],
])("a new process doesn't claim if the archive has %s", async (_, change, advice) => {
  const pair = new ScriptedPair();
  await pair.a.run(10_000);
  change(pair);
  await pair.a.claim();
  expect(pair.marks).toEqual([]);
  expect(Object.values(pair.a.work.advice ?? {}).join()).toMatch(advice);
});

test("only a node that has met its partner claims a ticket from another archive", async () => {
  const foreign = "4-0-foreign";
  const [fresh, met] = [new ScriptedPair(), await ScriptedPair.afterProbe()];
  for (const pair of [fresh, met]) {
    pair.put(`${FOLDER}${foreign}/open`);
    pair.a.commit({ voters: ["a", "b"], learners: [], ticket: foreign });
    await pair.a.run(10_000);
    await pair.a.claim(foreign);
  }
  expect([fresh.a.core.won, met.a.core.won]).toEqual([[], [foreign]]);
  expect(fresh.a.work.advice?.detail).toContain("missing from the archive");
});

test.each([
  [999, 1],
  [-5000, 1],
  [1000, 0],
])("after the wall clock jumps by %i ms, a node wins %i tickets at once", async (jumpMs, wins) => {
  const { a, clock } = await ScriptedPair.afterProbe();
  await a.run(20_000);
  await a.run(20_000);
  clock.moveWallTime(jumpMs);
  await a.claim();
  expect(a.core.won).toHaveLength(wins);
  await a.run(10_000);
  await a.run();
  expect(a.core.won).toHaveLength(1);
});

test("a slow turn isn't mistaken for a suspension", async () => {
  const { a, clock } = await ScriptedPair.afterProbe();
  const turnStartMs = clock.now();
  clock.skip(2000);
  a.work.perform(turnStartMs);
  await a.claim();
  expect(a.core.won).toEqual([TICKET]);
});
