// Tests that the witness suits real buckets. It must not change a key twice within a second, pile
// up versions of one key, or fill a bucket that refuses deletes.

import { expect, test } from "vitest";
import {
  ALONE,
  FOLDER,
  NO_TICKET,
  refuse,
  ScriptedPair,
  TICKET,
} from "../../support/scripted-witness.ts";

/** Returns a pair, and the requests that changed a key within a second of its previous change. */
function watchedPair() {
  const pair = new ScriptedPair();
  const changedAtMs = new Map<string, number>();
  const tooSoon: string[] = [];
  for (const node of [pair.a, pair.b]) {
    node.after = (action, key) => {
      if (action === "list") return;
      const nowMs = pair.clock.now();
      if (nowMs - (changedAtMs.get(key) ?? -1000) < 1000) tooSoon.push(`${action} ${key}`);
      changedAtMs.set(key, nowMs);
    };
  }
  return { pair, a: pair.a, b: pair.b, tooSoon };
}

test("a healthy pair is ready at once, and deletes its probes a second later", async () => {
  const { pair, a, tooSoon } = watchedPair();
  await a.lead();
  expect(a.work.status.isReady).toBe(true);
  await a.run(91_000);
  expect([tooSoon, pair.paths]).toEqual([[], [`${TICKET}/open`]]);
});

test("no key is written twice", async () => {
  const { a, b } = watchedPair();
  await a.lead();
  await a.run(90_000);
  const puts = [...a.requests, ...b.requests].filter((request) => request.startsWith("put"));
  expect([puts.length, new Set(puts).size]).toEqual([12, 12]);
});

test("checks that interrupt each other stay within the limit and clean up", async () => {
  const { pair, a, tooSoon } = watchedPair();
  await a.lead(NO_TICKET);
  for (let restarts = 0; restarts < 8; restarts += 1) {
    await a.run(300);
    a.onPartnerRestarted();
  }
  await a.run(5000);
  expect([tooSoon, pair.paths]).toEqual([[], [`${a.offer?.ticket}/open`]]);
});

test("a leader that loses its partner deletes both nodes' probes", async () => {
  const { pair, a, tooSoon } = watchedPair();
  await a.lead();
  a.core.partner = undefined;
  await a.lead(ALONE);
  await a.run(1000);
  expect([tooSoon, pair.paths]).toEqual([[], []]);
});

test("a leader deletes earlier leaders' probes, and nothing else", async () => {
  const { pair, a } = watchedPair();
  const kept = [`${TICKET}/open`, "3-0-old/process-x.0", "6-access/probe-1"];
  for (const path of [...kept, "4-access/probe-7", "4-0-old/probe-1"]) pair.put(FOLDER + path);
  await a.lead();
  await a.run(61_000);
  expect([pair.paths, a.count(/^list witness\/cluster\/$/)]).toEqual([kept, 1]);
});

test("a mark isn't withdrawn within a second of being written", async () => {
  const { pair, a, b, tooSoon } = watchedPair();
  await a.lead();
  b.before = (action) => action === "put" && pair.put(`${FOLDER}${TICKET}/process-rival.0`);
  await b.claim();
  await b.run(1000);
  expect([tooSoon, b.count(/delete .*process-/)]).toEqual([[], 1]);
});

test.each(["a", "b"] as const)("if %s can't delete, probes don't pile up", async (id) => {
  const { pair, a } = watchedPair();
  pair[id].before = (action) => action === "delete" && refuse();
  await a.lead();
  expect(a.work.status.isReady).toBe(false);
  await a.run(60_000);
  expect([pair.paths.length, a.codes]).toEqual([4, ["QUORATE_WITNESS_UNUSABLE/unreachable"]]);

  pair[id].before = () => {};
  await a.run(2000);
  expect([pair.paths, a.codes]).toEqual([[`${TICKET}/open`], []]);
});
