// What happens to jobs, holders and waiters when a node or a `Locks` object is closed.

import { QuorateError } from "@quorate/contracts";
import { describe, expect, test, vi } from "vitest";
import { type JobRun, locks } from "../src/index.ts";
import { pass, settle, startCluster } from "./support/cluster.ts";
import { recordWork } from "./support/schedulers.ts";

type Member = Awaited<ReturnType<typeof startCluster>>["a"];
const ttlMs = 3_600_000;

describe.each([
  ["the leader", "a", (member: Member) => member.node.close({ timeoutMs: 5000 })],
  ["a follower", "b", (member: Member) => member.node.close({ timeoutMs: 5000 })],
  ["the locks", "b", (member: Member) => member.locks.close({ timeoutMs: 4500 })],
] as const)("closing %s", (_what, id, close) => {
  test("aborts a holder before the next one gets the lock, and leaves the queues", async () => {
    const { c, [id]: member } = await startCluster();
    const held = await settle(member.locks.acquire("x", { ttlMs }));
    await settle(c.locks.acquire("y", { ttlMs }));
    const waiting = member.locks.acquire("y", { ttlMs }).catch((error: unknown) => error);
    const aborted = vi.fn<() => void>();
    held.signal.addEventListener("abort", aborted);
    const next = c.locks.acquire("x").then(() => aborted.mock.calls.length);
    await pass(50);
    await settle(close(member));
    expect(await settle(next)).toBe(1);
    expect([held.signal.reason, await waiting]).toMatchObject([
      { code: "QUORATE_CLOSED" },
      { code: "QUORATE_CLOSED" },
    ]);
    expect(await settle(c.locks.inspect("y"))).toMatchObject({ waiting: [] });
    await expect(member.locks.acquire("z")).rejects.toMatchObject({ code: "QUORATE_CLOSED" });
  });

  test("starts no job, and waits for the running one, which keeps its locks", async () => {
    const { c, [id]: member } = await startCluster();
    const { record, work } = recordWork(2500);
    const held = await settle(member.locks.acquire("x", { ttlMs }));
    member.locks.every("job", { everyMs: 1000, ttlMs }, work);
    await pass(100);
    const closing = close(member);
    await pass(2000);
    expect(await member.locks.runOnce("other", { dueAt: 1 }, work)).toBe(false);
    expect(held.signal.aborted).toBe(false);
    await settle(closing);
    expect(record).toMatchObject({ started: [2000], running: 0 });
    expect((await settle(c.locks.listJobs())).jobs).toMatchObject([{ state: "idle" }]);
  });

  test("aborts a job that takes too long, and another node retries it at once", async () => {
    const { c, [id]: member } = await startCluster();
    const options = { dueAt: 1, ttlMs, maxAttempts: 2 };
    const events: string[] = [];
    const hang = ({ signal }: JobRun) =>
      new Promise(() => signal.addEventListener("abort", () => events.push("aborted")));
    void member.locks.runOnce("job", options, hang);
    await pass(50);
    await settle(c.locks.runOnce("job", options, () => events.push("retried")));
    const closing = close(member);
    await pass(4400);
    expect(events).toEqual([]);
    await pass(1500);
    await closing;
    expect(events).toEqual(["aborted", "retried"]);
  });

  test("does not wait for a run on another node, and ends a loop of leaderships", async () => {
    const { c, [id]: member } = await startCluster();
    const options = { dueAt: 1, ttlMs, maxAttempts: 2 };
    void c.locks.runOnce("job", options, () => new Promise(() => {}));
    const leaderships = member.locks.lead("x", { ttlMs });
    await settle(leaderships.next());
    const end = leaderships.next();
    await settle(member.locks.runOnce("job", options, () => {}));
    const closedAt = Date.now();
    await settle(close(member));
    expect(Date.now() - closedAt).toBeLessThan(1000);
    expect(await settle(end)).toMatchObject({ done: true });
  });
});

test("closing one Locks object leaves the locks of another", async () => {
  const { b } = await startCluster();
  const other = await settle(locks(b.node).acquire("x"));
  await settle(b.locks.close());
  expect(other.signal.aborted).toBe(false);
});

test("without a majority, closing waits a second for its releases", async () => {
  const { b } = await startCluster();
  await settle(b.locks.acquire("x", { ttlMs }));
  b.isolate();
  const closedAt = Date.now();
  await settle(b.locks.close());
  expect(Date.now() - closedAt).toBeLessThan(1050);
});

test("if all nodes close together, the one with a job ends within its limit", async () => {
  const { b, all } = await startCluster();
  const run = b.locks.runOnce("job", { dueAt: 1, ttlMs: 60_000 }, recordWork(2100).work);
  await pass(100);
  const closedAt = Date.now();
  await settle(Promise.all(all.map(({ node }) => node.close())));
  expect(Date.now() - closedAt).toBeLessThanOrEqual(10_050);
  expect(await run).toBe(true);
});

test("a job that ends during closing is not retried after a short outage", async () => {
  const { b, c, network } = await startCluster();
  const options = { dueAt: 1, maxAttempts: 2, onIncomplete() {} };
  const retry = vi.fn<() => void>();
  void b.locks.runOnce("job", options, recordWork(2000).work);
  await pass(50);
  await settle(c.locks.runOnce("job", options, retry));
  const closing = b.node.close();
  await pass(1900);
  b.isolate();
  await pass(1100);
  network.heal();
  await settle(closing);
  await pass(20_000);
  expect(retry).not.toHaveBeenCalled();
});

test("a closing node runs the job that it was granted, even if it learns that late", async () => {
  const { b, c, network } = await startCluster();
  const work = vi.fn<() => void>();
  network.cut({ from: "a", to: "b" });
  void b.locks.runOnce("job", { dueAt: 1 }, work);
  const closing = b.node.close();
  await pass(50);
  await settle(c.locks.runOnce("job", { dueAt: 1 }, work));
  await pass(1050);
  network.heal();
  await settle(closing);
  expect(work).toHaveBeenCalledOnce();
});

test("a job that ends during closing is recorded, even if an election comes first", async () => {
  const { a, b, c, network } = await startCluster();
  void b.locks.runOnce("job", { dueAt: 1, ttlMs }, recordWork(2100).work);
  await pass(100);
  const closing = b.node.close();
  await pass(1950);
  a.isolate();
  await settle(closing);
  network.heal();
  expect((await settle(c.locks.listJobs())).jobs).toMatchObject([{ lastRun: { dueAt: 1 } }]);
});

test("a job on a node that has failed reports that", async () => {
  const { b } = await startCluster();
  b.node.raft.fail(new QuorateError({ code: "QUORATE_INTERNAL", message: "broken" }));
  await pass(10);
  const run = b.locks.runOnce("job", { dueAt: 1 }, () => {});
  await expect(run).rejects.toMatchObject({ cause: { code: "QUORATE_INTERNAL" } });
});
