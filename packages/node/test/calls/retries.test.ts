// Sessions and idempotency keys: a call takes effect once, however often it arrives. Thesis 6.3.
import { defineState } from "@quorate/state";
import { bytesOf } from "@quorate/state/internal";
import { encodeBody, TABLES } from "@quorate/state/protocol";
import { expect, test } from "vitest";
import { hashOfRequest } from "../../src/calls/leader/request-hash.ts";
import { add, bank, ScriptedLog } from "../support/scripted-log.ts";

test("a duplicate of a pending call waits for the commit and gets the first result", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const requestId = (await leader.openSession()).next();
  const first = await leader.send(add(1), { requestId });
  const second = await leader.send(add(1), { requestId });
  expect(second).toEqual({});
  await log.commitAll();
  expect(second.result).toEqual({ ...first.result, replayed: true });
  expect(leader.read()).toBe(1);
});

test("a retry gets no result from a batch that is lost", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.send(add(1), { key: "k" });
  const retry = await leader.send(add(1), { key: "k" });
  await log.reject("none");
  await log.commitAll();
  expect(retry).toEqual({ error: expect.objectContaining({ retryable: true }) });
});

test("a rejection is recorded, so a late duplicate cannot succeed", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const requestId = (await leader.openSession()).next();
  await leader.call(add(-1), { requestId });
  await leader.call(add(5));
  expect(await leader.call(add(-1), { requestId })).toMatchObject({
    code: "NEGATIVE",
    replayed: true,
  });
});

test("an unknown command is recorded under its number, but does not use up its key", async () => {
  const log = new ScriptedLog();
  const old = await log.addLeader({ state: { bank: defineState({ tables: bank.tables }) } });
  const session = await old.openSession();
  const name = { requestId: session.next(), key: "k" };
  await old.call(add(1), name);
  const updated = await log.addLeader();
  expect(await updated.call(add(1), name)).toMatchObject({
    code: "QUORATE_NOT_DEFINED",
    details: { reason: "command" },
  });
  expect(await updated.call(add(1), { requestId: session.next(), key: "k" })).toMatchObject({
    value: 1,
  });
});

test("a late duplicate of an acknowledged call does not run again", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const session = await leader.openSession();
  const requestId = session.next();
  await leader.call(add(1), { requestId });
  session.settle(1);
  await leader.call(add(1), { requestId: session.next() });
  expect(await leader.call(add(1), { requestId })).toMatchObject({
    code: "QUORATE_RESULT_DISCARDED",
  });
  expect(leader.read()).toBe(2);
});

test("without the secret, a caller can neither use, acknowledge nor close a session", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const requestId = (await leader.openSession()).next();
  const guess = { session: 1, secret: "0".repeat(32), sequence: 1, acknowledgedBelow: 9 };
  const attempts = [
    await leader.send(add(7), { requestId: guess }),
    await leader.submit({ type: "keepSession", ...guess }),
    await leader.submit({ type: "closeSession", ...guess }),
  ];
  expect(await leader.call(add(1), { requestId })).toMatchObject({ value: 1, replayed: false });
  expect(attempts).toMatchObject(
    attempts.map(() => ({ result: { code: "QUORATE_SESSION_UNKNOWN" } })),
  );
  expect(requestId?.secret).toMatch(/^[0-9a-f]{32}$/);
});

test("a number or a key that is used for another request is rejected", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const requestId = (await leader.openSession()).next();
  await leader.call(add(1), { requestId, key: "k" });
  expect(await leader.call(add(2), { requestId })).toMatchObject({ code: "QUORATE_KEY_REUSED" });
  expect(await leader.call(add(2), { key: "k" })).toMatchObject({ code: "QUORATE_KEY_REUSED" });
});

test("a call that is found by its key reports the index of the first result", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const name = { requestId: (await leader.openSession()).next(), key: "k" };
  const first = await leader.call(add(1), { key: "k" });
  expect(await leader.call(add(1), name)).toEqual({ ...first, replayed: true });
  expect(await leader.call(add(1), name)).toEqual({ ...first, replayed: true });
});

test("a call that is found by a pending key reports the index of the first result", async () => {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader();
  const name = { requestId: (await leader.openSession()).next(), key: "k" };
  const first = await leader.send(add(1), { key: "k" });
  await leader.call(add(1), name);
  await log.elect(follower);
  expect(await follower.call(add(1), name)).toEqual({ ...first.result, replayed: true });
});

test("a key lasts for the window of its leader, whatever the wall clock and later leaders do", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader({ limits: { keyWindowMs: 5000 } });
  await first.call(add(1), { key: "k" });
  log.clock.moveWallTime(365 * 86_400_000);
  first.layer.setRole(undefined);
  await log.clock.jump(3_600_000);
  const second = await log.addLeader({ limits: { keyWindowMs: 1000 } });
  await log.pass(4900);
  expect(await second.call(add(1), { key: "k" })).toMatchObject({ value: 1, replayed: true });
  await log.pass(3200);
  expect(first.layer.size).toMatchObject({ idempotencyKeys: 0, resultBytes: 0 });
  const late = await second.call(add(1), { key: "k", beganMs: 5000 });
  expect(late).toMatchObject({ code: "QUORATE_RESULT_DISCARDED" });
  expect(await second.call(add(1), { key: "k", beganMs: 5001 })).toMatchObject({ value: 2 });
});

test("a caller's own retry of a keyed call does not depend on the window", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader({ limits: { keyWindowMs: 1000 } });
  await leader.call(add(1), { key: "k" });
  const name = { requestId: (await leader.openSession()).next(), key: "k" };
  await leader.call(add(1), name);
  await log.pass(3000);
  expect(await leader.call(add(1), name)).toMatchObject({ value: 1, replayed: true });
});

test("the leader ends an unused session on all nodes", async () => {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader({ limits: { sessionTimeoutMs: 3000 } });
  const unused = await leader.openSession();
  const used = await leader.openSession();
  await log.pass(2000);
  await leader.submit(used.keepRequest());
  await log.pass(2000);
  expect(follower.layer.size.sessions).toBe(1);
  expect(await leader.call(add(1), { requestId: unused.next() })).toMatchObject({
    code: "QUORATE_SESSION_UNKNOWN",
  });
});

test("when the results fill their memory, new calls are rejected until some are acknowledged", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader({ limits: { maxResultBytes: 100, maxSessions: 1 } });
  const session = await leader.openSession();
  await leader.call(add(1), { requestId: session.next() });
  expect(await leader.call(add(1), { key: "k" })).toMatchObject({ code: "QUORATE_BUSY" });
  await expect(leader.openSession()).rejects.toThrow("session");
  session.settle(1);
  await leader.submit(session.keepRequest());
  await log.commitAll();
  expect(await leader.call(add(1), { key: "k" })).toMatchObject({ value: 2 });
});

test("a call far ahead of its session's window is rejected, and a huge acknowledgement is cheap", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const first = (await leader.openSession()).next();
  const far = first && { ...first, sequence: 2 ** 50 };
  await leader.call(add(1), { requestId: first });
  expect(await leader.call(add(1), { requestId: far })).toMatchObject({
    code: "QUORATE_BUSY",
    details: { reason: "sessionWindow" },
  });
  const requestId = far && { ...far, acknowledgedBelow: 2 ** 50 };
  expect(await leader.call(add(1), { requestId })).toMatchObject({ value: 2 });
});

test("a node that starts from a snapshot replays the results, with their indexes", async () => {
  const log = new ScriptedLog();
  const first = await log.addLeader();
  const requestId = (await first.openSession()).next();
  const results = [await first.call(add(1), { requestId }), await first.call(add(1), { key: "k" })];
  const second = log.add();
  await second.restore(first.snapshot());
  await log.elect(second);
  const retried = [
    await second.call(add(1), { requestId }),
    await second.call(add(1), { key: "k" }),
  ];
  expect(retried).toEqual(results.map((result) => ({ ...result, replayed: true })));
  expect(second.snapshot()).toEqual(first.snapshot());
});

test.each(["the same batch", "an earlier batch"])(
  "every node remembers that a result was found by its key in %s, even after a snapshot",
  async (place) => {
    const log = new ScriptedLog();
    const [leader, follower] = [await log.addLeader(), log.add()];
    const session = await leader.openSession();
    const [original, resent] = [session.next(), session.next()];
    // Fill the pipeline, so that the next calls have to share a batch.
    await leader.send(add(1));
    await leader.send(add(1));
    await leader.send(add(1), { requestId: original, key: "k" });
    if (place === "an earlier batch") await log.commitAll();
    await leader.call(add(1), { requestId: resent, key: "k" });
    const restored = new ScriptedLog().add();
    await restored.restore(follower.snapshot());

    for (const { layer } of [leader, follower, restored]) {
      const results = [original, resent].map((requestId) =>
        layer.committedResult({ type: "call", engine: 0, body: new Uint8Array(), requestId }),
      );
      expect(results).toMatchObject([{ isByKey: false }, { isByKey: true }]);
    }
  },
);

test("forwarded plain writes can't grow the cache beyond twice its limit", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader({ limits: { maxResultBytes: 400 } });
  const session = await leader.openSession();
  const write = () => {
    const name = { requestId: session.next(), isPlainWrite: true };
    return leader.call(add(1), name);
  };
  const results = [await write(), await write(), await write()];
  expect(results).toMatchObject([{ value: 1 }, { value: 2 }, { code: "QUORATE_BUSY" }]);
});

test("a snapshot that is cut short or of another machine is rejected", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.call(add(1), { key: "k" });
  const snapshot = leader.snapshot();
  const corrupted = Array.from(snapshot.keys(), (length) => snapshot.subarray(0, length));
  for (const bytes of [...corrupted, Buffer.from('{"count":1}')]) {
    await expect(new ScriptedLog().add().restore(bytes)).rejects.toMatchObject({
      code: "QUORATE_SNAPSHOT_CORRUPT",
    });
  }
});

test("a call that was rejected for its key cannot succeed late, when the key has expired", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const requestId = (await leader.openSession()).next();
  await leader.call(add(1), { key: "k" });
  const rejected = { code: "QUORATE_KEY_REUSED" };
  expect(await leader.call(add(2), { requestId, key: "k" })).toMatchObject(rejected);
  await log.pass(61_000);
  expect(await leader.call(add(2), { requestId, key: "k" })).toMatchObject(rejected);
});

test("a caller who guesses a key cannot pass another request off as its retry", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  // These bytes were found by a search. The fast hash of this request equals that of `add(1)`.
  const forged = {
    path: "bank.context",
    input: new Uint8Array([0, 0, 12, 87, 225, 48, 71, 107, 128]),
  };
  await leader.call(forged, { key: "k" });
  expect(await leader.call(add(1), { key: "k" })).toMatchObject({ code: "QUORATE_KEY_REUSED" });
});

test("sessions that hold back their oldest call cannot overfill the cache without limit", async () => {
  const log = new ScriptedLog();
  const wordy = { ...bank, commands: { say: (_: unknown, length: number) => "x".repeat(length) } };
  const limits = { maxResultBytes: 10_000 };
  const leader = await log.addLeader({ state: { bank: defineState(wordy) }, limits });
  const heldBack = [];
  for (let count = 0; count < 20; count += 1) {
    const session = await leader.openSession();
    heldBack.push(session.next());
    await leader.call({ path: "bank.say", input: 0 }, { requestId: session.next() });
  }
  for (const requestId of heldBack) {
    await leader.call({ path: "bank.say", input: 5000 }, { requestId });
  }
  expect(leader.layer.size.resultBytes).toBeLessThan(30_000);
});

test("by default, a key is recognized for a day and then deleted", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  await leader.call(add(1), { key: "k" });
  expect(leader.layer.keyWindowMs).toBe(86_400_000);
  await log.clock.jump(86_000_000);
  await log.pass(1000);
  expect(await leader.call(add(1), { key: "k" })).toMatchObject({ value: 1, replayed: true });
  await log.clock.jump(44_000_000);
  await log.pass(1000);
  expect(leader.layer.size).toMatchObject({ idempotencyKeys: 0, resultBytes: 0 });
});

test("a busy leader shortens the window, and accepts as many keys as before", async () => {
  const fill = async (limits: { keyWindowMs?: number }) => {
    const log = new ScriptedLog();
    const leader = await log.addLeader({ limits: { maxResultBytes: 50_000, ...limits } });
    const windows = new Set<number>();
    const burst = async (name: string, beganMs: number) => {
      for (let accepted = 0; ; accepted += 1) {
        windows.add(leader.layer.keyWindowMs);
        const result = await leader.call(echo({ b: 1, a: 2 }), { key: name + accepted, beganMs });
        if (result?.type !== "ok") return accepted;
      }
    };
    await burst("first", 0);
    await log.pass(100_000);
    return { accepted: await burst("again", 100_000), windows: [...windows] };
  };
  const fixed = await fill({ keyWindowMs: 60_000 });
  const adaptive = await fill({});
  expect(fixed.windows).toEqual([60_000]);
  expect(adaptive.windows).toEqual([86_400_000, 3_600_000, 600_000, 60_000]);
  expect(fixed.accepted).toBeGreaterThan(100);
  expect(adaptive.accepted).toBeGreaterThanOrEqual(fixed.accepted);
});

/** A command that accepts any input. */
function echo(input: unknown) {
  return { path: "bank.context", input };
}

const orders = [
  { a: 1, b: [{ c: 2, d: 3 }] },
  { b: [{ c: 2, d: 3 }], a: 1 },
  { a: 1, b: [{ d: 3, c: 2 }] },
];

test.each(orders)("a new leader replays %j in any order of properties", async (input) => {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader();
  const first = await leader.call(echo(input), { key: "k" });
  await log.elect(follower);
  const session = await follower.openSession();
  for (const reordered of orders) {
    const name = { key: "k", requestId: session.next() };
    expect(await follower.call(echo(reordered), name)).toEqual({ ...first, replayed: true });
    expect(await follower.call(echo(reordered), name)).toEqual({ ...first, replayed: true });
  }
  const other = await follower.call(echo({ b: [{ d: 2, c: 3 }], a: 1 }), { key: "k" });
  expect(other).toMatchObject({ code: "QUORATE_KEY_REUSED" });
});

test("a key stores the hash of a request's exact bytes", async () => {
  const log = new ScriptedLog();
  const leader = await log.addLeader();
  const call = echo({ b: 1, a: 2 });
  await leader.call(call, { key: "k" });
  const hash = hashOfRequest({ type: "call", engine: TABLES, body: encodeBody(call), key: "k" });
  const encoded = Buffer.from(bytesOf((writer) => writer.value(hash)));
  expect(Buffer.from(leader.snapshot()).includes(encoded)).toBe(true);
});
