// Locks and leadership on three members in virtual time.

import { QuorateError } from "@quorate/contracts";
import { expect, test, vi } from "vitest";
import { type Lock, locks } from "../src/index.ts";
import { pass, settle, startCluster } from "./support/cluster.ts";

const ttlMs = 3000;
const HOUR_MS = 3_600_000;

async function collect(leaderships: AsyncIterable<Lock>, into: Lock[]): Promise<void> {
  for await (const lock of leaderships) into.push(lock);
}

/** Returns locks whose first request fails with `code`, and whose later requests succeed. */
async function locksFailingOnce(code: string) {
  const { node } = (await startCluster()).a;
  const acquire = vi
    .fn<typeof node.call.locks.acquire>(node.call.locks.acquire)
    .mockRejectedValueOnce(new QuorateError({ code, message: "it failed" }));
  const call = { locks: { ...node.call.locks, acquire } };
  return locks({ call, read: node.read, watch: node.watch, signal: node.signal });
}

test("a lock is renewed until its scope ends, and the cluster is idle afterwards", async () => {
  const { a, b } = await startCluster();
  const lock = await settle(b.locks.acquire("x", { ttlMs }));
  await pass(4 * ttlMs);
  expect([lock.signal.aborted, await settle(a.locks.tryAcquire("x"))]).toEqual([false, undefined]);
  await settle(Promise.resolve(lock[Symbol.asyncDispose]()));
  const { lastIndex } = a.node.raft.currentStatus();
  await pass(2 * ttlMs);
  expect([lock.signal.aborted, await settle(a.locks.inspect("x"))]).toEqual([true, undefined]);
  expect(a.node.raft.currentStatus().lastIndex).toBe(lastIndex);
});

test("waiting owners are visible, and get the lock at once in the order of their arrival", async () => {
  const { a, b, c } = await startCluster();
  const first = await settle(b.locks.acquire("x", { ttlMs }));
  const waitingC = c.locks.acquire("x", { ttlMs });
  await pass(50);
  const waitingA = a.locks.acquire("x", { ttlMs: 1000 });
  await pass(2 * ttlMs);
  const shown = await settle(a.locks.inspect("x"));
  expect(shown).toMatchObject({ owner: "b", token: first.token, waiting: ["c", "a"] });
  expect(shown?.remainingMs).toSatisfy((ms: number) => ms > 2000 && ms <= ttlMs);
  const releasedAt = Date.now();
  void first.release();
  const second = await settle(waitingC);
  expect(Date.now() - releasedAt).toBeLessThan(50);
  void second.release();
  expect((await settle(waitingA)).token).toBeGreaterThan(second.token);
});

test("dead waiters keep a free lock for 10 s at most, whatever their time to live", async () => {
  const { a, b, c } = await startCluster();
  const options = { ttlMs: HOUR_MS };
  const first = await settle(a.locks.acquire("x", options));
  void Promise.allSettled(Array.from({ length: 20 }, () => b.locks.acquire("x", options)));
  await pass(100);
  const waiting = c.locks.acquire("x", options);
  await pass(12_000);
  expect((await settle(a.locks.inspect("x")))?.waiting).toHaveLength(21);

  await settle(b.node.close({ timeoutMs: 0 }));
  const diedAt = Date.now();
  void first.release();

  await settle(waiting);
  expect(Date.now() - diedAt).toBeLessThan(10_100);
  expect((await settle(a.locks.inspect("x")))?.remainingMs).toBeGreaterThan(HOUR_MS - 1000);
});

test("a waiter that was cut off gets the lock at once, not at its next renewal", async () => {
  const { b, c, network } = await startCluster();
  const first = await settle(b.locks.acquire("x", { ttlMs: 120_000 }));
  const waiting = c.locks.acquire("x", { ttlMs: 120_000 });
  await pass(500);
  c.isolate();
  await pass(10_000);
  await settle(first.release());
  network.heal();
  const healedAt = Date.now();
  await settle(waiting);
  expect(Date.now() - healedAt).toBeLessThan(2000);
});

test.each([1, 2, 3, 4, 5].flatMap((seed) => [["a", seed] as const, ["b", seed] as const]))(
  "the cut-off holder %s aborts, and then another holds within ttlMs plus a second (seed %i)",
  async (id, seed) => {
    const cluster = await startCluster(seed);
    const aborted = vi.fn<() => void>();
    (await settle(cluster[id].locks.acquire("x", { ttlMs }))).signal.addEventListener(
      "abort",
      aborted,
    );
    const next = cluster.c.locks.acquire("x", { ttlMs }).then(() => aborted.mock.calls.length);
    await pass(190 * seed);
    cluster[id].isolate();
    const cutAt = Date.now();
    expect(await settle(next)).toBe(1);
    expect(Date.now() - cutAt).toBeLessThan(ttlMs + 1000);
  },
);

test("a holder keeps its lock when the leader fails, and the new leader's clock is an hour ahead", async () => {
  const { a, b, c } = await startCluster();
  b.ahead.wallMs = HOUR_MS;
  c.ahead.wallMs = HOUR_MS;
  const lock = await settle(b.locks.acquire("x", { ttlMs }));
  await pass(850);
  a.isolate();
  await pass(2 * ttlMs);
  expect([lock.signal.aborted, await settle(c.locks.tryAcquire("x"))]).toEqual([false, undefined]);
});

test.each([HOUR_MS, -HOUR_MS])(
  "setting the leader's clock by %i ms does not change an expiry",
  async (stepMs) => {
    const { a, b, c } = await startCluster();
    await settle(b.locks.acquire("x", { ttlMs }));
    b.isolate();
    a.ahead.wallMs = stepMs;
    await pass(ttlMs - 100);
    expect(await settle(c.locks.tryAcquire("x"))).toBeUndefined();
    await pass(300);
    expect(await settle(c.locks.tryAcquire("x"))).toBeDefined();
  },
);

test("a waiter that leaves from the middle of the queue does not delay the next one", async () => {
  const { a, b, c } = await startCluster();
  const first = await settle(a.locks.acquire("x", { ttlMs: HOUR_MS }));
  const leaving = new AbortController();
  const middle = b.locks.acquire("x", { ttlMs: HOUR_MS, signal: leaving.signal });
  await pass(50);
  const last = c.locks.acquire("x", { ttlMs: HOUR_MS });
  await pass(50);
  leaving.abort();
  await expect(settle(middle)).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
  await pass(50);
  const releasedAt = Date.now();
  void first.release();
  await settle(last);
  expect(Date.now() - releasedAt).toBeLessThan(50);
});

test("the leader deletes an expired claim without any call, and a watch sees it", async () => {
  const { b, c } = await startCluster();
  const claim = { name: "x", id: "1", owner: "dead", ttlMs, waits: true };
  const { watchKey: key = "" } = await settle(b.node.call.locks.acquire(claim));
  const grantedAt = Date.now();
  const results = c.node.watch.locks.hasClaim({ key });
  expect((await settle(results.next())).value).toBe(true);
  expect((await settle(results.next())).value).toBe(false);
  expect(Date.now() - grantedAt).toSatisfy((ms: number) => Math.abs(ms - ttlMs) < 50);
  expect(await settle(c.locks.inspect("x"))).toBeUndefined();
});

test("a new leader continues the remaining time", async () => {
  const { a, b, c } = await startCluster();
  await settle(b.locks.acquire("x", { ttlMs }));
  b.isolate();
  await pass(2000);
  await settle(c.locks.tryAcquire("x"));
  await settle(a.node.raft.transferLeadership("c"));
  await pass(ttlMs - 2200);
  expect(await settle(c.locks.tryAcquire("x"))).toBeUndefined();
  await pass(300);
  expect(await settle(c.locks.tryAcquire("x"))).toBeDefined();
});

test("repeated elections in an idle cluster do not postpone an expiry for ever", async () => {
  const { a, b, c } = await startCluster();
  await settle(b.locks.acquire("x", { ttlMs }));
  b.isolate();
  for (const [leader, next] of [
    [a, "c"],
    [c, "a"],
    [a, "c"],
    [c, "a"],
  ] as const) {
    await pass(ttlMs / 2);
    await settle(leader.node.raft.transferLeadership(next));
  }
  expect(await settle(c.locks.inspect("x"))).toBeUndefined();
});

test("an outage uses up no time, although the estimate of a follower runs on", async () => {
  const { a, b, c, network } = await startCluster();
  await settle(a.locks.acquire("x", { ttlMs }));
  await pass(100);
  a.isolate();
  await settle(a.node.close());
  b.isolate();
  await pass(3 * ttlMs);
  const stale = b.node.read.locks.get("x", { consistency: "stale" });
  expect(await settle(stale)).toMatchObject({ owner: "a", remainingMs: 0 });
  network.heal();
  await pass(1500);
  expect(await settle(c.locks.tryAcquire("x"))).toBeUndefined();
});

test("the remaining time of a lock does not depend on any wall clock", async () => {
  const { a, b } = await startCluster();
  await settle(b.locks.acquire("x", { ttlMs }));
  a.ahead.wallMs = HOUR_MS;
  const shown = await settle(a.locks.inspect("x"));
  expect(shown?.remainingMs).toSatisfy((ms: number) => ms > ttlMs - 100 && ms <= ttlMs);
});

test("a renewal logs few bytes, however long the queue is", async () => {
  const { a } = await startCluster();
  const claim = { name: "x", owner: "a", ttlMs: HOUR_MS, waits: true };
  const { acquire, renew } = a.node.call.locks;
  const { token = 0 } = await settle(acquire({ ...claim, id: "holder" }));
  await settle(
    Promise.all(Array.from({ length: 200 }, (_, at) => acquire({ ...claim, id: `${at}` }))),
  );
  await settle(renew({ name: "x", id: "holder", token }));
  const write = vi.spyOn(a.storage, "write");
  await settle(renew({ name: "x", id: "holder", token }));
  await settle(acquire({ ...claim, id: "100" }));
  const sizes = write.mock.calls.flatMap(([{ entries }]) => entries.map(({ data }) => data.length));
  expect(sizes).toHaveLength(2);
  expect(Math.max(...sizes)).toBeLessThan(400);
});

test("a leader that is elected again counts a grant from its present time", async () => {
  const { a, b } = await startCluster();
  await pass(2 * ttlMs);
  await settle(a.locks.revoke("x"));
  await settle(a.node.raft.transferLeadership("b"));
  await pass(100);
  await settle(b.node.raft.transferLeadership("a"));
  a.ahead.wallMs = -HOUR_MS;
  await pass(2 * ttlMs);
  await settle(b.locks.acquire("x", { ttlMs }));
  b.isolate();
  await pass(ttlMs - 100);
  expect(await settle(a.locks.tryAcquire("x"))).toBeUndefined();
});

test.each(["monotonicMs", "wallMs"] as const)(
  "after a gap in %s, signals abort without a timer",
  async (clock) => {
    const { b } = await startCluster();
    const [x, y, z] = await settle(
      Promise.all(["x", "y", "z"].map((name) => b.locks.acquire(name, { ttlMs }))),
    );
    const aborted = vi.fn<() => void>();
    z?.signal.addEventListener("abort", aborted);
    b.ahead[clock] = ttlMs;
    expect(x?.signal.aborted).toBe(true);
    expect(() => y?.signal.throwIfAborted()).toThrow("wasn't renewed within");
    expect(
      await settle(
        locks(b.node)
          .inspect("other")
          .then(() => aborted.mock.calls.length),
      ),
    ).toBe(1);
  },
);

test("a revoked lock aborts at once, and passes on when its holder has released it", async () => {
  const { a, b } = await startCluster();
  const lock = await settle(b.locks.acquire("x", { ttlMs: HOUR_MS }));
  expect(await settle(a.locks.revoke("x"))).toBe(true);
  await pass(300);
  expect(lock.signal.reason).toMatchObject({
    code: "QUORATE_LOCK_LOST",
    message: 'lock "x": revoked',
  });
  expect(await settle(a.locks.tryAcquire("x"))).toBeUndefined();
  await settle(lock.release());
  expect(await settle(a.locks.tryAcquire("x"))).toBeDefined();
  await settle(a.locks.revoke("x", { immediately: true }));
  expect(await settle(b.locks.tryAcquire("x"))).toBeDefined();
});

test("a caller that aborts leaves the queue, and a holder ignores that signal", async () => {
  const { a, b } = await startCluster();
  const leaving = new AbortController();
  const lock = await settle(a.locks.acquire("x", leaving));
  const waiting = b.locks.acquire("x", leaving);
  await pass(100);
  leaving.abort();
  await expect(settle(waiting)).rejects.toMatchObject({ code: "QUORATE_ABORTED" });
  await pass(50);
  expect([lock.signal.aborted, (await settle(a.locks.inspect("x")))?.waiting]).toEqual([false, []]);
});

test("lead yields once for each leadership, and releases the lock when its signal aborts", async () => {
  const { a, b, network } = await startCluster();
  const [held, leaving] = [[] as Lock[], new AbortController()];
  const leading = collect(b.locks.lead("x", { ttlMs, signal: leaving.signal }), held);
  await pass(ttlMs);
  b.isolate();
  await pass(ttlMs);
  network.heal();
  await pass(ttlMs);
  expect(held.map(({ signal }) => signal.aborted)).toEqual([true, false]);
  leaving.abort();
  await settle(leading);
  expect(await settle(a.locks.inspect("x"))).toBeUndefined();
});

test("closing the nodes ends leaders and candidates, and leaves no timer", async () => {
  const { all } = await startCluster();
  const held: Lock[] = [];
  const leading = all.map((member) => collect(member.locks.lead("x"), held));
  await pass(1000);
  await settle(Promise.all([...leading, ...all.map(({ node }) => node.close())]));
  expect(held).toMatchObject([{ signal: { reason: { code: "QUORATE_CLOSED" } } }]);
  expect(vi.getTimerCount()).toBe(0);
});

test("without a majority, tryAcquire rejects and acquire waits", async () => {
  const { b, network } = await startCluster();
  b.isolate();
  const waiting = b.locks.acquire("x");
  await expect(settle(b.locks.tryAcquire("y"))).rejects.toMatchObject({ retryable: true });
  await pass(1000);
  network.heal();
  expect((await settle(waiting)).signal.aborted).toBe(false);
});

test("a call that was held back after two lost leaders is retried", async () => {
  const waiting = (await locksFailingOnce("QUORATE_BUSY")).acquire("x");
  expect((await settle(waiting)).signal.aborted).toBe(false);
});

test.each(["QUORATE_LOG_CORRUPT", "QUORATE_CLOSED"])(
  "a waiter gives up on %s, and reports that the outcome is unknown",
  async (code) => {
    const waiting = (await locksFailingOnce(code)).acquire("x");
    await expect(settle(waiting)).rejects.toMatchObject({ code, outcome: "unknown" });
  },
);

test("a waiter gets its lock even if its request finds that the leader lost its files", async () => {
  const { a, b } = await startCluster();
  await settle(b.locks.acquire("other", { ttlMs: HOUR_MS }));
  // A write only checks for lost files if the previous check was more than a second ago.
  const findLostFile = vi.fn<() => string | undefined>();
  a.storage.findLostFile = findLostFile;
  while (findLostFile.mock.calls.length === 0) await pass(100);
  await pass(1500);

  findLostFile.mockReturnValue("/data/log/1");

  expect((await settle(b.locks.acquire("x"))).signal.aborted).toBe(false);
});

test("a call whose session has expired is retried", async () => {
  const waiting = (await locksFailingOnce("QUORATE_SESSION_UNKNOWN")).acquire("x");
  expect((await settle(waiting)).signal.aborted).toBe(false);
});

test("the rejection of a second call does not hide that the first may have taken the lock", async () => {
  const { node } = (await startCluster()).a;
  const acquire = vi
    .fn<typeof node.call.locks.acquire>()
    .mockRejectedValueOnce(new QuorateError({ code: "QUORATE_PROPOSAL_TIMEOUT", message: "" }))
    .mockRejectedValueOnce(new QuorateError({ code: "QUORATE_FORBIDDEN", message: "" }));
  const call = { locks: { ...node.call.locks, acquire } };
  const caller = { call, read: node.read, watch: node.watch, signal: node.signal };
  await expect(settle(locks(caller).acquire("x"))).rejects.toMatchObject({ outcome: "unknown" });
});

test.each([0, 300, 5000])("a waiter gives up after a waitMs of %i and leaves", async (waitMs) => {
  const { a, b } = await startCluster();
  await settle(a.locks.acquire("x", { waitMs }));
  const askedAt = Date.now();
  await expect(settle(b.locks.acquire("x", { waitMs }))).rejects.toMatchObject({
    code: "QUORATE_WAIT_TIMEOUT",
    message: `lock "x": not granted within ${waitMs} ms`,
    outcome: "none",
  });
  expect(Date.now() - askedAt).toSatisfy((ms: number) => ms >= waitMs && ms < waitMs + 50);
  await pass(2000);
  expect(await settle(a.locks.inspect("x"))).toMatchObject({ owner: "a", waiting: [] });
});

test("waitMs also ends the wait for an unreachable cluster", async () => {
  const { b } = await startCluster();
  b.isolate();
  const askedAt = Date.now();
  const waiting = b.locks.acquire("x", { waitMs: 2000 });
  await expect(settle(waiting)).rejects.toMatchObject({
    code: "QUORATE_WAIT_TIMEOUT",
    outcome: "unknown",
  });
  expect(Date.now() - askedAt).toBeLessThan(2050);
});

test("locks are listed in pages, with their holders and waiters", async () => {
  const { a, b } = await startCluster();
  await settle(Promise.all(["x", 'x"', "x1", "y"].map((name) => a.locks.acquire(name))));
  void b.locks.acquire("x");
  await pass(50);
  const first = await settle(b.locks.list({ prefix: "x", limit: 2 }));
  expect(first.locks).toMatchObject([{ name: "x", owner: "a", waiting: ["b"] }, { name: "x1" }]);
  const second = await settle(b.locks.list({ prefix: "x", after: first.next }));
  expect(second).toEqual({ locks: [expect.objectContaining({ name: 'x"' })] });
  expect((await settle(b.locks.list({ limit: 4 }))).next).toBeUndefined();
  await expect(b.locks.list({ limit: 0 })).rejects.toThrow("options.limit must be");
});

test("invalid arguments are named", async () => {
  const { a } = await startCluster();
  await expect(a.locks.acquire("")).rejects.toThrow("name must be a string of 1 to 256 characters");
  await expect(a.locks.tryAcquire("x", { ttlMs: 10 })).rejects.toThrow("options.ttlMs must be");
  await expect(a.locks.acquire("x", { ttl: 500 } as never)).rejects.toThrow('"ttl"');
  await expect(a.locks.revoke("")).rejects.toMatchObject({ code: "QUORATE_ARGUMENT_INVALID" });
  await expect(a.locks.runOnce("x".repeat(250), { dueAt: Date.now() }, () => {})).rejects.toThrow(
    "1 to 240 characters",
  );
  expect(() => locks({ call: {} } as never)).toThrow("locks: locks.state");
});
