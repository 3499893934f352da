// The rules about duplicates while three batches are pending: two in flight, and the open one. A
// shortcut that looks only at the newest batch, or only at the oldest, fails here.
import type { CallerSession } from "@quorate/state/internal";
import type { CallIdentity } from "@quorate/state/protocol";
import { describe, expect, test } from "vitest";
import { add, type Attempt, type Member, ScriptedLog } from "../support/scripted-log.ts";

type Naming = (session: CallerSession, amount: number) => CallIdentity;

/** Each digit of the sum counts the effects of one call. */
const amounts = [1, 10, 100];
const results = [1, 11, 111];
const limits = { keyWindowMs: 1000 };
const KEYS_GONE_MS = 3000;

describe.each<[string, Naming]>([
  ["number", (session) => ({ requestId: session.next() })],
  ["key", (_session, amount) => ({ key: `${amount}` })],
  ["number and key", (session, amount) => ({ requestId: session.next(), key: `${amount}` })],
])("three calls that are retried by %s", (_name, naming) => {
  describe.each([0, 1, 2])("after %i of their batches have committed", (committed) => {
    test("get their first results", async () => {
      const { log, leader, follower, first, sendAll } = await pending(naming, committed);
      const retried = await sendAll(leader);
      expect(resultsOf(first)).toEqual(results.slice(0, committed));
      expect(resultsOf(retried.slice(committed))).toEqual([]);
      await log.commitAll();
      expect(retried).toEqual(
        first.map(({ result }) => ({ result: { ...result, replayed: true } })),
      );
      expect([leader.read(), follower.read()]).toEqual([111, 111]);
    });

    test.each(["none", "unknown"] as const)(
      "take effect once if the next batch is lost with the outcome %s",
      async (outcome) => {
        const { log, leader, follower, sendAll } = await pending(naming, committed);
        await sendAll(leader);
        await log.reject(outcome);
        await log.commitAll();
        const retried = await sendAll(leader);
        await log.commitAll();
        expect(resultsOf(retried)).toHaveLength(3);
        expect([leader.read(), follower.read()]).toEqual([111, 111]);
      },
    );

    test("take effect once if the next batch times out, and commits after all", async () => {
      const { log, leader, follower, sendAll } = await pending(naming, committed);
      const late = await log.reject("unknown");
      const retried = await sendAll(leader);
      await log.commit(late);
      await log.commitAll();
      expect(resultsOf(retried)).toEqual(results);
      expect([leader.read(), follower.read()]).toEqual([111, 111]);
    });

    test.each([0, 1, 2])("take effect once at a new leader that inherits %i more", async (kept) => {
      const { log, leader, follower, sendAll } = await pending(naming, committed);
      log.proposals.splice(kept);
      await log.elect(follower);
      const retried = await sendAll(follower);
      await log.commitAll();
      expect(resultsOf(retried)).toEqual(results);
      expect([leader.read(), follower.read()]).toEqual([111, 111]);
    });

    test("take effect once at a node that starts from the leader's snapshot", async () => {
      const { log, leader, sendAll } = await pending(naming, committed);
      const restored = log.add();
      await restored.restore(leader.snapshot());
      log.proposals.splice(0);
      await log.elect(restored);
      const retried = await sendAll(restored);
      await log.commitAll();
      expect(resultsOf(retried)).toEqual(results);
      expect(restored.read()).toBe(111);
    });
  });
});

describe.each([
  { batch: "oldest", before: 0, behind: 2 },
  { batch: "middle", before: 1, behind: 1 },
  { batch: "open", before: 2, behind: 0 },
])("in the $batch batch", ({ before, behind }) => {
  test("an acknowledgement keeps a call that its caller has given up from running", async () => {
    const { log, leader, session } = await started(before);
    const requestId = session.next();
    session.settle(1);
    await leader.submit(session.keepRequest());
    await sendOthers(leader, behind);
    const late = await leader.send(add(1), { requestId });
    await log.commitAll();
    expect(late.result).toMatchObject({ code: "QUORATE_RESULT_DISCARDED" });
  });

  test("the end of a session keeps its calls from running", async () => {
    const { leader, session } = await started(before);
    await leader.submit(session.closeRequest());
    await sendOthers(leader, behind);
    const late = await leader.call(add(1), { requestId: session.next() });
    expect(late).toMatchObject({ code: "QUORATE_SESSION_UNKNOWN" });
  });

  test("a new session keeps its number for itself", async () => {
    const { leader } = await started(before);
    const opened = await leader.submit({ type: "openSession" });
    await sendOthers(leader, behind);
    const next = await leader.openSession();
    expect(opened.result).toMatchObject({ value: { session: 2 } });
    expect(next.next()).toMatchObject({ session: 3 });
  });

  test("a key is rejected to another request", async () => {
    const { leader } = await started(before);
    await leader.send(add(1), { key: "k" });
    await sendOthers(leader, behind);
    expect(await leader.call(add(2), { key: "k" })).toMatchObject({ code: "QUORATE_KEY_REUSED" });
  });

  test("a key gives its result of a number, which keeps it after the key has expired", async () => {
    const { log, leader, session } = await started(before);
    const name = { requestId: session.next(), key: "k" };
    await leader.send(add(1), { key: "k" });
    await sendOthers(leader, behind);
    await leader.call(add(1), name);
    await log.pass(KEYS_GONE_MS);
    expect(await leader.call(add(1), name)).toMatchObject({ value: 1, replayed: true });
  });

  test("a rejection is replayed, although the call could succeed now", async () => {
    const { leader } = await started(before);
    await leader.send(add(-1), { key: "k" });
    await sendOthers(leader, behind);
    await leader.send(add(5));
    expect(await leader.call(add(-1), { key: "k" })).toMatchObject({ code: "NEGATIVE" });
  });
});

test("a started retry does not run after another call has used its expired key", async () => {
  const { log, leader, follower, session } = await started();
  const name = { requestId: session.next(), key: "k", isRetry: true };
  await leader.send(add(1), name);
  await log.elect(follower);
  await follower.call(add(1), { key: "k" });
  await log.pass(KEYS_GONE_MS);
  expect(await follower.call(add(1), name)).toMatchObject({ code: "QUORATE_RESULT_DISCARDED" });
  expect(follower.read()).toBe(1);
});

async function started(pendingCalls = 0) {
  const log = new ScriptedLog();
  const follower = log.add({ limits });
  const leader = await log.addLeader({ limits });
  const session = await leader.openSession();
  await sendOthers(leader, pendingCalls);
  return { log, leader, follower, session };
}

async function sendOthers(leader: Member, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += 1) await leader.send(add(0));
}

/** Sends three calls in a batch each, and commits the first `committed` of those batches. */
async function pending(naming: Naming, committed: number) {
  const { log, leader, follower, session } = await started();
  const calls = amounts.map((amount) => ({ call: add(amount), name: naming(session, amount) }));
  async function sendAll(member: Member): Promise<Attempt[]> {
    const attempts = [];
    for (const { call, name } of calls) attempts.push(await member.send(call, name));
    return attempts;
  }
  const first = await sendAll(leader);
  for (let count = 0; count < committed; count += 1) await log.commit();
  return { log, leader, follower, first, sendAll };
}

function resultsOf(attempts: readonly Attempt[]): unknown[] {
  return attempts.flatMap(({ result }) => (result?.type === "ok" ? [result.value] : []));
}
