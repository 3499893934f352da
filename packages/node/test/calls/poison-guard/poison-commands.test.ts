// A call that may have stopped one leader must not stop all members in turn.
import { defineState } from "@quorate/state";
import { expect, test } from "vitest";
import { vmTimeLimit } from "../../../src/calls/poison-guard/time-limit.ts";
import { CLEARING_MS } from "../../../src/calls/poison-guard/verdict.ts";
import { add, bank, ScriptedLog } from "../../support/scripted-log.ts";

const retry = { key: "k", isRetry: true, wasLostTwice: true };

test("a retry runs only after its start is committed", async () => {
  const log = new ScriptedLog();
  let runs = 0;
  const leader = await log.addLeader({
    timeLimit: (run) => {
      runs += 1;
      return run();
    },
  });
  const call = await leader.send(add(1), retry);
  expect(runs).toBe(0);
  await log.commitAll();
  expect({ runs, call }).toMatchObject({ runs: 1, call: { result: { value: 1 } } });
});

test("a call that was started under a lost leader is abandoned, but not the retries behind it", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader();
  await first.send(add(1), retry);
  await first.send(add(10), { ...retry, key: "innocent" });
  await log.commit();
  log.proposals.length = 0;
  const second = await log.addLeader();
  await log.clock.run(CLEARING_MS);
  expect(await second.call(add(1), retry)).toMatchObject({ code: "QUORATE_POISON_COMMAND" });
  expect(await second.call(add(10), { ...retry, key: "innocent" })).toMatchObject({ value: 10 });
});

test("an endless loop in a retry is ended and undone, and the other calls take effect", async () => {
  const looping = defineState({
    ...bank,
    commands: {
      ...bank.commands,
      loop({ numbers }) {
        for (;;) numbers.set("n", 1000);
      },
    },
  });
  const log = new ScriptedLog();
  const leader = await log.addLeader({ state: { bank: looping }, timeLimit: vmTimeLimit() });
  const loop = await leader.send({ path: "bank.loop" }, retry);
  const others = [await leader.send(add(1)), await leader.send(add(1))];
  await log.commitAll();
  expect(loop.result).toMatchObject({ code: "QUORATE_POISON_COMMAND" });
  expect(others).toMatchObject([{ result: { value: 1 } }, { result: { value: 2 } }]);
  expect(await leader.call({ path: "bank.loop" }, retry)).toMatchObject({ replayed: true });
});

test("with a slow disk, many retries need only a few commits", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  for (let key = 0; key < 12; key += 1) await leader.send(add(1), { ...retry, key: String(key) });
  for (let commits = 0; commits < 3; commits += 1) {
    await log.clock.jump(200);
    await log.commit();
  }
  expect(leader.read()).toBe(12);
});

test("the followers expect a pause of the leader until the retry has run", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.send(add(1), retry);
  expect(leader.pausesMs).toEqual([2000]);
  await log.commitAll();
  expect(leader.pausesMs).toEqual([2000, 0]);
});

test("a call is started again if the leader that started it has only transferred its leadership", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader();
  const lostOnce = { key: "k", isRetry: true };
  await first.send(add(1), lostOnce);
  await log.commit();
  log.proposals.length = 0;
  const second = await log.addLeader();
  expect(await second.call(add(1), lostOnce)).toMatchObject({ value: 1 });
});

test("a leader reports that it has survived a started retry, and the next leader runs the call", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader();
  const attempt = await first.send(add(1), retry);
  await log.commit();
  await log.reject("none");
  expect(attempt.error?.details).toEqual({ clearedStarts: 1 });
  log.proposals.length = 0;
  const second = await log.addLeader();
  expect(await second.call(add(1), { ...retry, clearedStarts: 1 })).toMatchObject({ value: 1 });
});

test("a retry that overtakes the report of its previous leader is not rejected as poison", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader();
  await first.send(add(1), retry);
  await log.commit();
  log.proposals.length = 0;
  // The time before the election does not count.
  await log.clock.run(CLEARING_MS);
  const second = await log.addLeader();
  expect(await second.call(add(1), retry)).toMatchObject({
    code: "QUORATE_BUSY",
    message: expect.stringContaining("previous leader started"),
  });
  expect(await second.call(add(1), { ...retry, clearedStarts: 1 })).toMatchObject({ value: 1 });
});

test("a call that a leader has survived once is still abandoned if it then stops that leader", async () => {
  const log = new ScriptedLog();
  const survived = { ...retry, clearedStarts: 1 };
  const first = await log.addLeader();
  await first.send(add(1), retry);
  await log.commit();
  await log.reject("none");
  await log.commitAll();
  await first.send(add(1), survived);
  await log.commit();
  log.proposals.length = 0;
  const second = await log.addLeader();
  await log.clock.run(CLEARING_MS);
  expect(await second.call(add(1), survived)).toMatchObject({ code: "QUORATE_POISON_COMMAND" });
});
