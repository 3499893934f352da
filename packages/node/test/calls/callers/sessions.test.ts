// How a member opens, replaces and acknowledges its session, and how many calls it lets wait.
import { QuorateError } from "@quorate/contracts";
import { stopped } from "@quorate/raft/internal";
import { type Completion, encodeCompletion } from "@quorate/state/protocol";
import { describe, expect, test } from "vitest";
import { OVERHEAD_BYTES } from "../../../src/calls/format/cache-changes.ts";
import {
  done,
  endOf,
  noLeader,
  rejected,
  ScriptedCaller,
  silence,
} from "../../support/scripted-caller.ts";

const opening = { type: "openSession" };
const sessionUnknown = rejected("QUORATE_SESSION_UNKNOWN");
const busy = { code: "QUORATE_BUSY", message: expect.stringContaining("calls from this node") };

function keep(acknowledgedBelow: number) {
  return { type: "keepSession", session: 1, secret: "s", acknowledgedBelow };
}

function withId(session: number, sequence: number) {
  return { requestId: { session, sequence } };
}

function close(member: ScriptedCaller): void {
  member.calls.close((outcome) => stopped("a", outcome));
}

describe("opening a session", () => {
  test("all calls wait for one session, and get their numbers in order", async () => {
    const member = new ScriptedCaller();
    member.call({ key: "first" });
    member.call({ key: "second" });
    expect(member.requests).toEqual([opening]);
    await member.open();
    expect(member.requests).toMatchObject([
      { key: "first", ...withId(1, 1) },
      { key: "second", ...withId(1, 2) },
    ]);
  });

  test.each([
    {
      completion: rejected("QUORATE_VERSION_MISMATCH/log"),
      code: "QUORATE_VERSION_MISMATCH",
      details: { reason: "log" },
    },
    { completion: done, code: "QUORATE_RESPONSE_INVALID" },
  ])(
    "$code rejects the waiting calls, and a later call asks again",
    async ({ completion, code }) => {
      const member = new ScriptedCaller();
      const ends = [member.call(), member.call()];
      await member.respond(completion);
      const error = { code, outcome: "none" };
      expect(ends).toMatchObject([{ error }, { error }]);
      member.call();
      expect(member.requests).toEqual([opening]);
    },
  );

  test("a call that times out without a session reports why it has none", async () => {
    const member = new ScriptedCaller();
    const end = member.call({}, { timeoutMs: 5 });
    member.take().onFailure(noLeader);
    await member.clock.run(100);
    expect(end.error).toBe(noLeader);
  });

  test("the request is not retried after the last call has given up", async () => {
    const member = new ScriptedCaller();
    member.call({}, { timeoutMs: 5 });
    member.take().onFailure(noLeader);
    // The deadline of the call and the end of the pause fall into one tick.
    await member.clock.jump(100);
    expect(member.attempts).toEqual([]);
    expect(member.clock.dueTimesMs).toEqual([]);
  });

  test("the request goes on while one call still waits", async () => {
    const member = new ScriptedCaller();
    member.call({}, { timeoutMs: 5 });
    member.call();
    await member.clock.run(5);
    expect(member.attempts).toMatchObject([{ isCancelled: false }]);
  });

  test("a call that arrives just as the request is given up gets a session", async () => {
    const member = new ScriptedCaller();
    member.call({}, { timeoutMs: 5 });
    member.take();
    member.clock.runSync(5);
    const end = member.call();
    await member.clock.run(0);
    await member.open();
    await member.respond();
    expect(end).toMatchObject({ result: done });
  });
});

describe("keeping a session", () => {
  test("a rejection rejects the request", async () => {
    const member = new ScriptedCaller();
    const end = endOf(member.calls.submit({ type: "keepSession" }, {}));
    await member.open();
    expect(member.requests).toEqual([keep(1)]);
    await member.respond(rejected("QUORATE_VERSION_MISMATCH/log"));
    expect(end).toMatchObject({
      error: { code: "QUORATE_VERSION_MISMATCH", details: { reason: "log" } },
    });
  });

  test("a request that fails has no effect, even if it has run", async () => {
    const member = new ScriptedCaller();
    const end = endOf(member.calls.submit({ type: "keepSession" }, { timeoutMs: 5 }));
    await member.open();
    member.run().onNoResponse(stopped("a", "unknown"));
    await member.clock.run(5);
    expect(end.error).toMatchObject({ code: "QUORATE_CLOSED", retryable: true, outcome: "none" });
  });
});

describe("an idle session", () => {
  test.each([
    { idleMs: 500, request: withId(1, 2) },
    { idleMs: 501, request: opening },
  ])("is replaced after half of its timeout: $idleMs of 1000 ms", async ({ idleMs, request }) => {
    const member = new ScriptedCaller();
    member.call();
    // The time of opening does not count.
    member.clock.skip(2000);
    await member.open({ timeoutMs: 1000 });
    await member.respond();
    member.clock.skip(idleMs);
    member.call();
    expect(member.requests).toMatchObject([request]);
  });

  test("counts its time from its last call", async () => {
    const member = new ScriptedCaller();
    await member.firstCall({}, { timeoutMs: 1000 });
    for (let count = 0; count < 2; count += 1) {
      await member.respond();
      member.clock.skip(400);
      member.call();
    }
    expect(member.requests).toMatchObject([withId(1, 3)]);
  });

  /** Returns a member with a call in its first session, and one that has asked for a second. */
  async function replacing() {
    const member = new ScriptedCaller();
    const end = await member.firstCall({ timeoutMs: 605 }, { timeoutMs: 1000 });
    const old = member.run();
    member.clock.skip(600);
    member.call();
    return { member, old, end };
  }

  test("keeps its calls, which the opening of the next session does not repeat", async () => {
    const { member } = await replacing();
    await member.open();
    expect(member.requests).toMatchObject([withId(2, 1)]);
    member.take();
    member.calls.onNewLeader();
    expect(member.requests).toMatchObject([withId(1, 1), withId(2, 1)]);
  });

  test("does not report the errors of the next session", async () => {
    const { member, end } = await replacing();
    member.take().onFailure(noLeader);
    await member.clock.run(5);
    expect(end.error).toMatchObject({
      message: "the call was not committed within 605 ms; the outcome is unknown",
    });
  });

  test("does not end the next session when it is lost", async () => {
    const { member, old } = await replacing();
    await member.open();
    await member.respond(sessionUnknown, old);
    member.call();
    expect(member.requests).toMatchObject([withId(2, 1), withId(2, 2)]);
  });
});

describe("a lost session", () => {
  test("is replaced for a call that has had no effect", async () => {
    const member = new ScriptedCaller();
    await member.firstCall();
    await member.respond(sessionUnknown);
    member.clock.runSync(10);
    expect(member.clock.dueTimesMs, "only the deadline").toEqual([5000]);
    await member.open();
    expect(member.requests).toMatchObject([withId(2, 1)]);
  });

  test("ends a call that may have taken effect", async () => {
    const member = new ScriptedCaller();
    const end = await member.firstCall();
    member.run().onNoResponse(silence);
    member.clock.runSync(10);
    await member.respond(sessionUnknown);
    await member.clock.run(100);
    expect(end.error).toMatchObject({ code: "QUORATE_SESSION_UNKNOWN", outcome: "unknown" });
    expect(member.attempts).toEqual([]);
  });
});

describe("a full window", () => {
  /** Returns a member whose oldest calls hold a window of six. */
  async function holding(oldCalls: number) {
    const member = new ScriptedCaller();
    await member.firstCall({}, { maxInFlight: 6, timeoutMs: 20_000 });
    for (let count = 1; count < 6; count += 1) member.call();
    const old = member.attempts.splice(0, oldCalls);
    while (member.attempts.length > 0) await member.respond();
    return { member, old };
  }

  test.each([
    { oldCalls: 2, holdsLock: false },
    { oldCalls: 3, holdsLock: true },
  ])("gives way to a new session: %o", async ({ oldCalls, holdsLock }) => {
    const { member } = await holding(oldCalls);
    member.call({ holdsLock });
    await member.open();
    expect(member.requests).toMatchObject([withId(2, 1)]);
  });

  test("rejects a call if it would make more than half a window of calls wait", async () => {
    const { member } = await holding(3);
    const end = member.call();
    await member.clock.run(0);
    expect(end.error).toMatchObject({ ...busy, outcome: "none" });
    expect(member.attempts).toEqual([]);
  });

  test("is acknowledged after its last call, for as long as its session lasts", async () => {
    const { member, old } = await holding(2);
    member.call();
    await member.open();
    member.take();
    await member.respond(done, old[0]);
    expect(member.attempts).toEqual([]);
    await member.respond(done, old[1]);
    expect(member.requests).toEqual([keep(7)]);
    await member.clock.run(19_999);
    expect(member.attempts).toMatchObject([{ isCancelled: false }]);
    await member.clock.run(1);
    expect(member.attempts).toMatchObject([{ isCancelled: true }]);
  });

  test("is not acknowledged by a node that is closed", async () => {
    const { member } = await holding(1);
    member.call();
    await member.open();
    member.take();
    close(member);
    await member.clock.run(0);
    expect(member.attempts).toEqual([]);
    expect(member.clock.dueTimesMs).toEqual([]);
  });
});

describe("the acknowledgement of an idle node", () => {
  function resultOfLength(length: number): Completion {
    return { type: "ok", value: new Uint8Array(length) };
  }

  /** Returns a member whose results, with that of the opening, take `sizeBytes` in a cache. */
  async function withResults(sizeBytes = 100_000) {
    const member = new ScriptedCaller();
    const session = { session: 1, secret: "s", maxInFlight: 8, timeoutMs: 60_000 };
    await member.firstCall({ timeoutMs: Infinity }, session);
    const openingBytes = encodeCompletion({ type: "ok", value: session }).length;
    const headerBytes = encodeCompletion(resultOfLength(60_000)).length - 60_000;
    await member.respond(
      resultOfLength(sizeBytes - 2 * OVERHEAD_BYTES - openingBytes - headerBytes),
    );
    return member;
  }

  test("is not sent for less than 64 KiB of results", async () => {
    const member = await withResults(64 * 1024 - 1);
    expect(member.clock.dueTimesMs).toEqual([]);
  });

  test("is sent once, after a second", async () => {
    const member = await withResults(64 * 1024);
    member.clock.runSync(999);
    expect(member.attempts).toEqual([]);
    member.clock.runSync(1);
    expect(member.requests).toEqual([keep(2)]);
    await member.respond();
    member.clock.runSync(5000);
    expect(member.attempts).toEqual([]);
  });

  test("waits until a second after the last call in flight", async () => {
    const member = await withResults();
    member.call();
    member.call();
    member.clock.runSync(1000);
    await member.respond();
    member.clock.runSync(500);
    await member.respond();
    member.clock.runSync(999);
    expect(member.attempts).toEqual([]);
    member.clock.runSync(1);
    expect(member.requests).toEqual([keep(4)]);
  });

  test("is not sent if the session is lost", async () => {
    const member = await withResults();
    member.call({}, { timeoutMs: 5 });
    await member.respond(sessionUnknown);
    await member.clock.run(2000);
    expect(member.attempts).toEqual([]);
  });

  test("leaves no timer after closing, even if closing ends the last call", async () => {
    const member = await withResults();
    member.call();
    member.clock.runSync(1000);
    close(member);
    expect(member.clock.dueTimesMs).toEqual([]);
  });
});

describe("the limits of waiting calls", () => {
  test("bodies count until their calls end, and never keep out the holder of a lock", async () => {
    const member = new ScriptedCaller({ maxBytes: 10 });
    member.call({ body: new Uint8Array(9) });
    member.call({ body: new Uint8Array(1) });
    expect(() => member.call()).toThrow(expect.objectContaining(busy));
    expect(() => member.calls.submit({ type: "keepSession" }, {})).toThrow(QuorateError);
    member.call({ holdsLock: true });
    await member.open();
    await member.respond();
    member.call();
    expect(member.attempts).toHaveLength(3);
  });

  test("their number is limited, and includes the request for their session", () => {
    const member = new ScriptedCaller({ maxCalls: 3 });
    member.call();
    member.call();
    expect(() => member.call()).toThrow(expect.objectContaining(busy));
  });
});
