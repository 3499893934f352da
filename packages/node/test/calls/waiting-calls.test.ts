// The leader's handling of an engine that blocks calls, responds provisionally, spreads a large
// call over several batches, or rejects its pending writes.
import type { CallRequest } from "@quorate/state/protocol";
import { describe, expect, test } from "vitest";
import { add, ScriptedLog } from "../support/scripted-log.ts";
import { LOCK, PEEK, Tape, UNLOCK } from "../support/tape.ts";

async function started() {
  const log = new ScriptedLog();
  const tape = new Tape();
  const followerTape = new Tape();
  const follower = log.add({ moreEngines: [followerTape] });
  const leader = await log.addLeader({ moreEngines: [tape] });
  const session = await leader.openSession();
  const call = (...bytes: number[]): CallRequest => {
    return { type: "call", engine: 1, body: Uint8Array.from(bytes), requestId: session.next() };
  };
  return { log, leader, tape, follower, followerTape, call };
}

const ok = { result: { type: "ok" } };
const notProposed = { error: { code: "QUORATE_NO_LEADER", outcome: "none" } };

describe("blocked calls", () => {
  test("run in their order when the engine lets them, before calls that came later", async () => {
    const { log, leader, followerTape, call } = await started();
    for (const byte of [LOCK, 1, 2, 3]) await leader.submit(call(byte));
    await log.commitAll();
    expect(followerTape.committed).toEqual([]);

    await Promise.all([leader.submit(call(UNLOCK)), leader.submit(call(4))]);
    await log.commitAll();

    expect(followerTape.committed).toEqual([1, 2, 3, 4]);
  });

  test("do not delay the calls of another engine", async () => {
    const { leader, call } = await started();
    await leader.submit(call(LOCK));
    const blocked = await leader.submit(call(1));

    expect(await leader.call(add(5))).toMatchObject({ value: 5 });
    expect(blocked).toEqual({});
  });

  test("include calls without a number", async () => {
    const { log, leader, tape, call } = await started();
    await leader.submit(call(LOCK));

    await leader.submit({ ...call(1), requestId: undefined });
    await log.commitAll();

    expect(tape.runs).toEqual([LOCK]);
  });

  test("run after `wake`, if the engine has freed them by itself", async () => {
    const { log, leader, tape, call } = await started();
    for (const byte of [LOCK, 1]) await leader.submit(call(byte));

    tape.isLocked = false;
    leader.layer.wake();
    await log.commitAll();

    expect(tape.committed).toEqual([1]);
  });

  test("take effect once, and their duplicates do not wait for a later lock", async () => {
    const { log, leader, tape, call } = await started();
    await leader.submit(call(LOCK));
    const request = call(1);
    const first = await leader.submit(request);
    await leader.submit(call(LOCK));
    const duplicate = await leader.submit(request);

    await leader.submit(call(UNLOCK));
    await log.commitAll();

    // The duplicate has taken the place of the first attempt, which must not promise "no effect".
    expect(first).toMatchObject({ error: { outcome: "unknown", retryable: true } });
    expect(duplicate).toMatchObject(ok);
    expect(tape.runs).toEqual([LOCK, UNLOCK, 1, LOCK]);
  });

  test("have a limit, which does not keep out the call that frees them", async () => {
    const { log, leader, tape, call } = await started();
    await leader.submit(call(LOCK));
    const attempts = [];
    for (let byte = 0; byte < 150; byte += 1) attempts.push(await leader.submit(call(byte)));

    await leader.submit(call(UNLOCK));
    await log.commitAll();

    expect(attempts[0]).toMatchObject(ok);
    expect(attempts.at(-1)).toMatchObject({ error: { code: "QUORATE_BUSY", outcome: "none" } });
    expect(tape.committed).toHaveLength(attempts.filter(({ result }) => result).length);
  });

  test("keep their order through an undo", async () => {
    const { log, leader, followerTape, call } = await started();
    for (const byte of [1, LOCK, 2, 3]) await leader.submit(call(byte));

    await log.reject("none");
    await log.commitAll();

    expect(followerTape.committed).toEqual([2, 3]);
  });

  test("fail without an effect when the term ends", async () => {
    const { log, leader, follower, call } = await started();
    await leader.submit(call(LOCK));
    const blocked = await leader.submit(call(1));

    await log.elect(follower);

    expect(blocked).toMatchObject(notProposed);
  });
});

describe("a provisional call", () => {
  test("gets a response before earlier writes commit, and adds nothing to the log", async () => {
    const { log, leader, call } = await started();
    const pending = await leader.submit(call(1));

    const provisional = await leader.submit(call(PEEK));

    expect(provisional).toMatchObject({ result: { value: "x", index: 0 } });
    expect(pending).toEqual({});
    expect(log.proposals).toHaveLength(1);
  });

  test("reaches the engine again when it is retried", async () => {
    const { leader, tape, call } = await started();
    const request = call(PEEK);

    await leader.submit(request);
    await leader.submit(request);

    expect(tape.runs).toEqual([PEEK, PEEK]);
  });
});

describe("a large call", () => {
  test("completes with its last part, and so do its duplicates", async () => {
    const { log, leader, follower, followerTape, call } = await started();
    const request = call(1, 2, 3);
    const attempts = [await leader.submit(request), await leader.submit(request)];

    await log.commit();
    await log.commit();
    expect(attempts).toEqual([{}, {}]);
    expect(follower.layer.committedResult(request)).toBeUndefined();

    await log.commitAll();
    expect(attempts).toMatchObject([ok, ok]);
    expect(followerTape.committed).toEqual([1, 2, 3]);
  });

  test("shares its batches with the calls of another engine", async () => {
    const { log, leader, call } = await started();
    const large = await leader.submit(call(1, 2, 3, 4, 5, 6));
    const small = await leader.send(add(5));

    for (let batches = 0; batches < 3; batches += 1) await log.commit();

    expect(small).toMatchObject(ok);
    expect(large).toEqual({});
  });

  test("runs again after an undo, and takes effect once", async () => {
    const { log, leader, followerTape, call } = await started();
    const large = await leader.submit(call(1, 2, 3, 4));
    await leader.submit(call(5));

    await log.commit();
    await log.reject("none");
    await log.commitAll();

    expect(large).toMatchObject(ok);
    expect(followerTape.committed).toEqual([1, 2, 3, 4, 5]);
  });

  test("has no effect if the term ends before its last part, and can be retried", async () => {
    const { log, leader, follower, followerTape, call } = await started();
    const request = call(1, 2, 3, 4);
    const first = await leader.submit(request);
    await log.commit();

    await log.elect(follower);
    await log.commitAll();
    expect(first).toMatchObject(notProposed);

    const second = await follower.submit(request);
    await log.commitAll();
    expect(second).toMatchObject({ result: { replayed: false } });
    expect(followerTape.committed).toEqual([1, 2, 3, 4]);
  });
});

test("a rejected seal undoes all engines, and the calls of that batch run again", async () => {
  const { log, leader, tape, follower, followerTape, call } = await started();
  tape.rejections = 1;

  const attempts = await Promise.all([leader.submit(call(1)), leader.send(add(5))]);
  await log.commitAll();

  expect(attempts).toMatchObject([ok, { result: { value: 5 } }]);
  expect(tape.runs).toEqual([1, 1]);
  expect([followerTape.committed, follower.read()]).toEqual([[1], 5]);
});
