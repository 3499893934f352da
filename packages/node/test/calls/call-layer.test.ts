// The call layer as a state machine: its role, what it reports, and how it applies entries.
import { defineState } from "@quorate/state";
import { decodeCompletion } from "@quorate/state/protocol";
import { expect, test } from "vitest";
import { encodeEntry, restoreCommand } from "../../src/calls/format/entries.ts";
import { task } from "../support/scripted-caller.ts";
import { add, bank, ScriptedLog } from "../support/scripted-log.ts";
import { LOCK, Tape } from "../support/tape.ts";

function toTape(...bytes: number[]) {
  return { ...task, engine: 1, body: Uint8Array.from(bytes) };
}

function barrier(term: number): Uint8Array {
  return encodeEntry({ type: "barrier", name: { term, counter: 99 } });
}

test("a body may have maxCommandBytes, but no more", async () => {
  const follower = new ScriptedLog().add();
  const fitting = await follower.submit({ ...task, body: new Uint8Array(1000) });
  const tooLarge = await follower.submit({ ...task, body: new Uint8Array(1001) });
  expect(fitting.error).toMatchObject({ code: "QUORATE_NO_LEADER" });
  expect(tooLarge.error).toMatchObject({
    code: "QUORATE_TOO_LARGE",
    message: expect.stringMatching(/call .*1001 bytes.* 1000/),
    hint: expect.stringContaining("maxCommandBytes"),
    details: { sizeBytes: 1001, limitBytes: 1000 },
  });
});

test("every node reports the last batch that it has applied", async () => {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader();
  await log.pass(300);
  await leader.call(add(1));
  const progress = { lastBatch: { term: 1, counter: 2 }, revision: 1, elapsedMs: 300 };
  expect([leader.layer.progress, follower.layer.progress]).toEqual([progress, progress]);
});

test("only a leader reports that it rejects writes", async () => {
  const log = new ScriptedLog();
  const broken = defineState({
    ...bank,
    onRestore() {
      throw new Error("oops");
    },
  });
  await log.append(restoreCommand(0));
  const { layer } = await log.addLeader({ state: { bank: broken } });
  expect(layer.rejection).toMatchObject({
    code: "QUORATE_COMMAND_FAILED",
    details: { reason: "onRestore" },
  });
  layer.setRole(undefined);
  expect(layer.rejection).toBeUndefined();
});

test("blocked calls are counted until their engine wakes the leader", async () => {
  const log = new ScriptedLog();
  const tape = new Tape();
  const follower = log.add({ moreEngines: [new Tape()] });
  const leader = await log.addLeader({ moreEngines: [tape] });
  await leader.submit(toTape(LOCK));
  await leader.submit(toTape(1));
  expect([leader.layer.blockedCalls, follower.layer.blockedCalls]).toEqual([1, 0]);
  tape.isLocked = false;
  for (const { layer } of log.members) layer.wake();
  await log.commitAll();
  expect(tape.committed).toEqual([1]);
});

test("a follower finds a committed result only by its session, secret and number", async () => {
  const log = new ScriptedLog();
  const { layer } = log.add();
  const leader = await log.addLeader();
  const requestId = (await leader.openSession()).next();
  if (requestId === undefined) throw new Error("the window is full");
  await leader.call(add(5), { requestId });
  const found = layer.committedResult({ ...task, requestId });
  expect(found).toMatchObject({ index: 3, term: 1, replayed: true });
  expect(found && decodeCompletion(found.completion)).toEqual({ type: "ok", value: 5 });
  for (const other of [{ session: 2 }, { secret: "guessed" }, { sequence: 2 }]) {
    expect(
      layer.committedResult({ ...task, requestId: { ...requestId, ...other } }),
    ).toBeUndefined();
  }
  expect(layer.committedResult(task)).toBeUndefined();
});

test.each([
  { name: "the same term continues", term: 1, elapsedMs: 300 + 200 + 100 },
  { name: "a new term restarts", term: 2, elapsedMs: 300 + 100 },
])("a barrier of $name a follower's estimate of the time", async ({ term, elapsedMs }) => {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader();
  log.clock.skip(300);
  await leader.call(add(1));
  log.clock.skip(200);
  await log.append(barrier(term), term);
  log.clock.skip(100);
  expect(follower.layer.queryContext().elapsedMs).toBe(elapsedMs);
});

test("a batch whose fragments surround a barrier has no effect", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const attempt = await leader.send({ path: "bank.write", input: 1500 });
  await log.commit();
  await log.append(barrier(1));
  await log.commit();
  expect(leader.read("length")).toBeUndefined();
  expect(attempt.error).toMatchObject({ code: "QUORATE_PROPOSAL_DROPPED" });
});

test("a leader continues from a batch that commits after it was given up", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.send(add(1));
  const late = await log.reject("unknown");
  await log.commitAll();
  // This batch lacks the write of the late one, so no further call may build on it.
  await leader.send(add(10));
  await log.commit(late);
  expect(await leader.call(add(100))).toMatchObject({ value: 101 });
});

test("a leader drops the writes of its own batch if that batch is skipped", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.send(add(1));
  await log.commit({ ...log.take(), term: 2 });
  expect(await leader.call(add(10))).toMatchObject({ value: 10 });
});

test("a former leader responds to a caller only when a slow engine has applied the batch", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader({ moreEngines: [new Tape()] });
  const attempt = await leader.submit(toTape(1));
  leader.layer.setRole(undefined);
  const applying = leader.layer.apply([{ ...log.take(), index: 2 }]);
  expect(attempt).toEqual({});
  await applying;
  expect(attempt).toMatchObject({ result: { index: 2, term: 1 } });
});

test("the entries after that of a slow engine wait for it", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader({ moreEngines: [new Tape()] });
  await leader.submit(toTape(1));
  await leader.call(add(1));
  await leader.call(add(10));
  const follower = new ScriptedLog().add({ moreEngines: [new Tape()] });
  const applying = follower.layer.apply(log.entries.slice(1));
  expect(follower.read()).toBeUndefined();
  await applying;
  expect(follower.read()).toBe(11);
});

test("the entries before that of a slow engine are applied once", async () => {
  const log = new ScriptedLog();
  await log.append(restoreCommand(0));
  const leader = await log.addLeader({ moreEngines: [new Tape()] });
  await leader.submit(toTape(1));
  await log.commitAll();
  const follower = new ScriptedLog().add({ moreEngines: [new Tape()] });
  await follower.layer.apply(log.entries);
  expect(follower.layer.progress).toEqual(leader.layer.progress);
});
