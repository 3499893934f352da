// Tests when the check at startup holds a node back, and when it lets the node lead again.

import { expect, test } from "vitest";
import { ALONE, NEVER, PAIR, refuse, ScriptedPair } from "../../support/scripted-witness.ts";

test("a node is held until both listings have shown that it's up to date", async () => {
  const pair = new ScriptedPair();
  const { a } = pair;
  pair.upload(10);
  pair.upload(99, "log", "other");
  const respond = a.holdBack("after", /snapshots/);
  a.work.start();
  await a.run();
  expect(a.work.hold).toEqual({
    reason: "witnessPending",
    detail: expect.stringContaining("checking"),
    hint: expect.stringContaining("wait"),
  });
  expect(a.holdChanges).toBe(0);
  await respond();
  expect([a.work.hold, a.holdChanges]).toEqual([undefined, 1]);
});

test("an empty node isn't held, and doesn't list anything", async () => {
  const { a } = new ScriptedPair({ lastIndex: 0 });
  expect(a.work.hold).toBeUndefined();
  a.work.start();
  await a.run();
  expect(a.requests).toEqual([]);
});

test.each([
  ["log", "snapshots"],
  ["snapshots", "log"],
] as const)("a node needs the highest index, which is in %s", async (higher, lower) => {
  const pair = new ScriptedPair();
  const { a } = pair;
  pair.upload(11, lower);
  pair.upload(13, higher);
  a.before = (_, key) => key.includes(lower) && pair.wait(100);
  a.work.start();
  await a.run(100);
  a.core.lastIndex = 12;
  await a.run();
  expect([a.work.hold?.reason, a.holdChanges]).toEqual(["archiveAhead", 1]);
  expect(a.work.hold?.hint).toMatch(/old copy.*is lost.*quorate restore.*loses.*clone.*empty/);
  expect(a.work.advice?.detail).toContain("entries that this node doesn't have");
  a.core.lastIndex = 13;
  await a.run();
  await a.run();
  expect([a.work.hold, a.holdChanges]).toEqual([undefined, 2]);
});

test("catching up with one listing doesn't end the wait for the other", async () => {
  const pair = new ScriptedPair();
  const { a } = pair;
  pair.upload(11, "snapshots");
  pair.upload(12);
  const respond = a.holdBack("after", /log/);
  a.work.start();
  await a.run();
  a.core.lastIndex = 11;
  await a.run();
  expect(a.work.hold?.reason).toBe("witnessPending");
  await respond();
  expect(a.work.hold?.reason).toBe("archiveAhead");
});

test("a node gives up after 5 s if one listing fails and the other hangs", async () => {
  const { a } = new ScriptedPair();
  a.before = (_, key) => (key.includes("log") ? refuse() : NEVER);
  a.work.start();
  await a.run(4999);
  expect(a.work.hold).toBeDefined();
  await a.run(1);
  expect(a.work.hold).toBeUndefined();
});

test("time that the process spends blocked doesn't count against the bucket", async () => {
  const pair = new ScriptedPair();
  const { a, clock } = pair;
  pair.upload(11);
  const respond = a.holdBack("after", /log/);
  a.work.start();
  await a.run();
  await clock.jump(4000);
  await clock.jump(8000);
  await a.run(4000);
  expect(a.work.hold?.reason).toBe("witnessPending");
  await respond();
  expect(a.work.hold?.reason).toBe("archiveAhead");
});

test("stopping a node cancels its check", async () => {
  const { a, clock } = new ScriptedPair();
  a.before = () => NEVER;
  a.work.start();
  await a.run();
  a.work.stop();
  await a.run();
  expect(clock.dueTimesMs).toEqual([]);
});

/** Starts a node whose cluster has been restored elsewhere under the ID "restored". */
async function startAfterRestore(configuration = ALONE) {
  const pair = new ScriptedPair();
  const { a } = pair;
  a.core.latestConfiguration = { index: 1, configuration };
  pair.objects.set("descents/restored-cluster-2-cluster-2-0", new Uint8Array(0));
  pair.upload(3, "log", "restored");
  a.work.start();
  await a.run();
  return { pair, a };
}

test("a node that ran alone is held until the cluster that replaced it is removed", async () => {
  const { pair, a } = await startAfterRestore();
  expect(a.work.hold).toEqual({
    reason: "witnessUnusable",
    detail: expect.stringContaining("replaced by a restored one"),
    hint: expect.stringContaining("keep this node's data"),
  });
  a.before = refuse;
  await a.run(3000);
  expect(a.work.hold).toBeDefined();

  a.before = () => {};
  for (const key of pair.objects.keys()) if (key.startsWith("restored")) pair.objects.delete(key);
  const changes = a.holdChanges;
  await a.run(5000);

  expect([a.work.hold, a.holdChanges]).toEqual([undefined, changes + 1]);
});

test("a restore doesn't hold a node that still needs its partner's vote", async () => {
  const { a } = await startAfterRestore(PAIR);
  expect(a.work.hold).toBeUndefined();
});

test("a replaced node stops checking when it stops", async () => {
  const { pair, a } = await startAfterRestore();
  a.work.stop();
  await a.run();
  expect(pair.clock.dueTimesMs).toEqual([]);
});
