// A call with a name takes effect once, however often it is repeated: by number in a session, and by idempotency key.
import { expect, test } from "vitest";
import {
  answerOf,
  CallerSession,
  encodeCloseSession,
  encodeOpenSession,
  ReplicatedState,
  type StateLimits,
} from "../src/index.ts";
import { Log } from "./log.ts";
import { service } from "./service-state.ts";

const start = 1_700_000_000_000;
const hit = { name: "hits", by: 1 };

function logWith(limits: Partial<StateLimits> = {}): Log {
  const log = new Log(new ReplicatedState(service, { limits }));
  log.at(start);
  return log;
}

function open(log: Log): number {
  return Number(answerOf(log.append(encodeOpenSession())));
}

/** A UUID of version 7 with this time. */
function timedKey(time: number, last = 0): string {
  const digits = time.toString(16).padStart(12, "0");
  return `${digits.slice(0, 8)}-${digits.slice(8)}-7000-8000-${String(last).padStart(12, "0")}`;
}

test("a repeated call of a session gets its first result again", () => {
  const log = logWith();
  const name = { session: open(log), sequence: 1, acknowledgedBelow: 1 };
  const first = log.call("counters.add", hit, name);
  expect(log.call("counters.add", hit, name)).toEqual({ ...first, replayed: true });
  expect(log.read("counters.get", "hits")).toBe(1);
});

test("a repeated refusal is the first refusal, even if the call would succeed now", () => {
  const log = logWith();
  const refused = log.call("registers.remove", { key: "k" }, { key: "once" });
  log.call("registers.put", { key: "k", value: 1 });
  expect(log.call("registers.remove", { key: "k" }, { key: "once" })).toEqual({
    ...refused,
    replayed: true,
  });
  expect(log.read("registers.get", "k")).toBeDefined();
});

test("an acknowledged answer is discarded, and its call is never applied again", () => {
  const log = logWith();
  const session = open(log);
  log.call("counters.add", hit, { session, sequence: 1, acknowledgedBelow: 1 });
  log.call("counters.add", hit, { session, sequence: 2, acknowledgedBelow: 2 });
  expect(
    log.call("counters.add", hit, { session, sequence: 1, acknowledgedBelow: 1 }),
  ).toMatchObject({
    code: "QUORATE_ANSWER_DISCARDED",
  });
  expect(log.read("counters.get", "hits")).toBe(2);
});

test("a caller's session names calls until too many wait for the oldest one", () => {
  const log = logWith({ maxInFlight: 2 });
  const session = new CallerSession(open(log), 2);
  const [first, second] = [session.next(), session.next()];
  expect(session.next()).toBeUndefined();
  expect(answerOf(log.call("counters.add", hit, second))).toBe(1);
  expect(answerOf(log.call("counters.add", hit, first))).toBe(2);
  session.settle(2);
  expect(session.next()).toBeUndefined();
  session.settle(1);
  expect(session.next()).toEqual({ ...first, sequence: 3, acknowledgedBelow: 3 });
  expect(answerOf(log.append(session.keepAlive()))).toBeUndefined();
});

test("the servers refuse a call too far ahead of the oldest one", () => {
  const log = logWith({ maxInFlight: 2 });
  const name = { session: open(log), sequence: 3, acknowledgedBelow: 1 };
  expect(log.call("counters.add", hit, name)).toMatchObject({ code: "QUORATE_SESSION_WINDOW" });
  expect(answerOf(log.call("counters.add", hit, { ...name, acknowledgedBelow: 2 }))).toBe(1);
});

test("a session ends when it is closed, or not used for its time", () => {
  const log = logWith({ sessionTimeoutMs: 1000 });
  const [closed, idle, used] = [open(log), open(log), open(log)];
  log.append(encodeCloseSession(closed));
  log.at(start + 800);
  log.call("counters.add", hit, { session: used, sequence: 1, acknowledgedBelow: 1 });
  log.at(start + 1200);
  for (const session of [closed, idle]) {
    const result = log.call("counters.add", hit, { session, sequence: 1, acknowledgedBelow: 1 });
    expect(result).toMatchObject({ code: "QUORATE_SESSION_UNKNOWN", facts: { session } });
  }
  expect(
    answerOf(log.call("counters.add", hit, { session: used, sequence: 2, acknowledgedBelow: 1 })),
  ).toBe(2);
});

test("one more session than allowed is refused, and ends none", () => {
  const log = logWith({ maxSessions: 1 });
  const session = open(log);
  expect(log.append(encodeOpenSession())).toMatchObject({ code: "QUORATE_BUSY" });
  expect(
    answerOf(log.call("counters.add", hit, { session, sequence: 1, acknowledgedBelow: 1 })),
  ).toBe(1);
});

test("a key recognises a repetition whose members have another order, and refuses another request", () => {
  const log = logWith();
  const first = log.call("counters.add", { name: "hits", by: 1 }, { key: "payment-1" });
  expect(log.call("counters.add", { by: 1, name: "hits" }, { key: "payment-1" })).toEqual({
    ...first,
    replayed: true,
  });
  expect(log.call("counters.add", { name: "hits", by: 2 }, { key: "payment-1" })).toMatchObject({
    code: "QUORATE_KEY_REUSED",
    facts: { firstIndex: first.index },
  });
  expect(log.read("counters.get", "hits")).toBe(1);
});

test("the answer to a key is kept for the whole window, whatever happens meanwhile", () => {
  const log = logWith({ keyWindowMs: 1000 });
  log.call("counters.add", hit, { key: "payment-1" });
  for (let number = 0; number < 1000; number += 1)
    log.call("counters.add", hit, { key: `other-${number}` });
  log.at(start + 1000);
  expect(log.call("counters.add", hit, { key: "payment-1" }).replayed).toBe(true);
  log.at(start + 1200);
  expect(log.machine.size()).toMatchObject({ idempotencyKeys: 0, answerBytes: 0 });
});

test("a key that carries its time is refused when it is older than the window", () => {
  const log = logWith({ keyWindowMs: 1000 });
  const key = timedKey(start);
  expect(answerOf(log.call("counters.add", hit, { key }))).toBe(1);
  log.at(start + 5000);
  expect(log.call("counters.add", hit, { key })).toMatchObject({
    code: "QUORATE_KEY_EXPIRED",
    facts: { madeAt: start, now: start + 5000 },
  });
});

test("a key from a clock that is ahead is kept until it is old", () => {
  const log = logWith({ keyWindowMs: 1000 });
  const key = timedKey(start + 900);
  log.call("counters.add", hit, { key });
  log.at(start + 1800);
  expect(log.call("counters.add", hit, { key }).replayed).toBe(true);
  log.at(start + 2000);
  expect(log.call("counters.add", hit, { key })).toMatchObject({ code: "QUORATE_KEY_EXPIRED" });
});

test("when too many answers are kept, new named calls are refused and repetitions are answered", () => {
  const log = logWith({ maxAnswerBytes: 600, keyWindowMs: 1000 });
  const results = [1, 2, 3, 4, 5].map((number) =>
    log.call("counters.add", hit, { key: `key-${number}` }),
  );
  expect(
    results.map((result) => (result.type === "refused" ? result.code : result.answer)),
  ).toEqual([1, 2, 3, "QUORATE_BUSY", "QUORATE_BUSY"]);
  expect(log.call("counters.add", hit, { key: "key-1" }).replayed).toBe(true);
  expect(answerOf(log.call("counters.add", hit))).toBe(4);
  log.at(start + 1200);
  expect(answerOf(log.call("counters.add", hit, { key: "key-5" }))).toBe(5);
});

test("a restored server recognises repetitions", () => {
  const log = logWith();
  const name = { session: open(log), sequence: 1, acknowledgedBelow: 1 };
  const results = [
    log.call("counters.add", hit, name),
    log.call("counters.add", hit, { key: "k" }),
  ];
  const restored = new ReplicatedState(service);
  restored.restore(Buffer.concat([...log.machine.snapshot()]));
  const copy = new Log(restored);
  const repeated = [
    copy.call("counters.add", hit, name),
    copy.call("counters.add", hit, { key: "k" }),
  ];
  expect(repeated).toEqual(results.map((result) => ({ ...result, replayed: true })));
});
