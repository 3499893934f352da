// Jobs on three members in virtual time. schedulers.slow.test.ts covers the guards.

import { expect, test, vi } from "vitest";
import type { JobRun, RunOptions } from "../src/index.ts";
import { oncePer } from "../src/schedulers/interval.ts";
import { pass, settle, start, startCluster } from "./support/cluster.ts";
import { name, recordWork } from "./support/schedulers.ts";

const YEAR_MS = 365 * 86_400_000;

test.each([300, 1900])("a node that joins %i ms ahead loses no due time", async (aheadMs) => {
  const { a, b } = await startCluster();
  const { record, work } = recordWork();
  a.locks.every(name, { everyMs: 500 }, work);
  await pass(1200);
  b.ahead.wallMs = aheadMs;
  b.locks.every(name, { everyMs: 500 }, work);
  await pass(5000);
  expect(record.started).toEqual(record.started.map((_, position) => 2500 + 500 * position));
  expect(await settle(a.locks.inspectJob(name))).toMatchObject({ incomplete: [] });
});

test("a job loses no due time in an outage that is shorter than its time to live", async () => {
  const { b, network } = await startCluster();
  const { record, work } = recordWork();
  b.locks.every(name, { everyMs: 500, ttlMs: 30_000 }, work);
  await pass(100);
  b.isolate();
  await pass(12_000);
  network.heal();
  await pass(10_000);
  expect(record.started).toEqual(record.started.map((_, position) => 2500 + 500 * position));
});

test("a run starts at most maxAttempts times, and is then reported", async () => {
  const { a } = await startCluster();
  const attempts: number[] = [];
  const onIncomplete = vi.fn<() => void>();
  const loseLock = async ({ attempt, signal }: JobRun) => {
    attempts.push(attempt);
    void a.locks.revoke(`${name}@1`);
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
  };
  void a.locks.runOnce(name, { dueAt: 1, maxAttempts: 3 }, loseLock);
  await pass(5000);
  await settle(a.locks.runOnce(name, { dueAt: 2, maxAttempts: 3, onIncomplete }, () => {}));
  expect(attempts).toEqual([1, 2, 3]);
  expect(onIncomplete.mock.calls).toEqual([
    [{ name, reason: "interrupted", dueAt: 1, owner: "a" }],
  ]);
});

test("a run that no node has watched is retried after the next run", async () => {
  const { a, b } = await startCluster();
  const options = { ttlMs: 1000, maxAttempts: 2, noOverlap: true };
  const { record, work } = recordWork(500);
  await settle(b.locks.runOnce(name, { ...options, dueAt: start + 1 }, b.isolate));
  await pass(2000);
  await settle(a.locks.runOnce(name, { ...options, dueAt: start + 2 }, work));
  await pass(100);
  expect(record).toMatchObject({ started: [2, 1], mostRunning: 1 });
});

test("a run whose owner is cut off is not retried, and the next run reports it and the missed due times", async () => {
  const { a, b } = await startCluster();
  const [onIncomplete, work] = [vi.fn<(run: object) => void>(), vi.fn<() => void>()];
  const run = (dueAt: number) =>
    settle(a.locks.runOnce(name, { dueAt, previousDueAt: dueAt - 1, onIncomplete }, work));
  await settle(b.locks.runOnce(name, { dueAt: 1, ttlMs: 1000 }, b.isolate));
  await pass(500);
  expect([await run(1), await run(4), await run(3), await run(5)]).toEqual([
    false,
    true,
    false,
    true,
  ]);
  expect(onIncomplete.mock.calls.flat()).toEqual([
    { name, reason: "interrupted", dueAt: 1, owner: "b" },
    { name, reason: "missed", after: 1, dueAt: 3 },
  ]);
});

test("a run that throws passes its error on and is finished", async () => {
  const { a } = await startCluster();
  const failing = a.locks.runOnce(name, { dueAt: 1 }, () => Promise.reject(new Error("no paper")));
  await expect(settle(failing)).rejects.toThrow("no paper");
  expect(await settle(a.locks.inspectJob(name))).toEqual({
    lastRun: expect.objectContaining({ status: "failed" }),
    isFailing: true,
    latestDueAt: 1,
    running: [],
    incomplete: [],
  });
});

test("a job is failing from an interrupted run until a run succeeds", async () => {
  const { a, b } = await startCluster();
  await settle(b.locks.runOnce(name, { dueAt: 1, ttlMs: 500 }, b.isolate));
  await pass(500);
  const seen: unknown[] = [];
  const look = async () => void seen.push((await a.locks.inspectJob(name))?.isFailing);
  await settle(look());
  await settle(a.locks.runOnce(name, { dueAt: 2, onIncomplete() {} }, look));
  await settle(look());
  expect(seen).toEqual([true, true, false]);
});

test("jobs are listed in pages, with their state and their last run", async () => {
  const { a, b } = await startCluster();
  await settle(a.locks.runOnce("done", { dueAt: 1 }, () => {}));
  await settle(a.locks.runOnce("failed", { dueAt: 2 }, () => Promise.reject(1)).catch(() => {}));
  await settle(b.locks.runOnce("lost", { dueAt: 3, ttlMs: 500 }, b.isolate));
  void a.locks.runOnce("slow", { dueAt: 4 }, () => new Promise(() => {}));
  await pass(500);
  const first = await settle(a.locks.listJobs({ limit: 2 }));
  expect(first.jobs).toMatchObject([
    { name: "done", state: "idle", lastRun: { dueAt: 1, owner: "a", status: "succeeded" } },
    { name: "failed", state: "idle", lastRun: { status: "failed" } },
  ]);
  expect((await settle(a.locks.listJobs({ after: first.next }))).jobs).toMatchObject([
    { name: "lost", state: "interrupted" },
    { name: "slow", state: "running", running: [{ dueAt: 4, owner: "a" }] },
  ]);
});

/** Runs a job in every second on all members. The leader's clock is a year ahead for a moment. */
async function blockJob() {
  const cluster = await startCluster();
  const started: number[] = [];
  const errors: unknown[] = [];
  const onError = (error: unknown) => void errors.push(error);
  const options = { name, everyMs: 1000, onError, onIncomplete: () => {} };
  for (const { locks } of cluster.all) {
    const guard = oncePer(locks, options, ({ dueAt }) => started.push(dueAt - start));
    setInterval(() => void guard(), 100);
  }
  await pass(1000);
  cluster.a.ahead.wallMs = YEAR_MS;
  await pass(200);
  cluster.a.ahead.wallMs = 0;
  await pass(1500);
  return { ...cluster, started, errors };
}

test("a job that a wrong clock has blocked is reported to schedulers and by its query", async () => {
  const { b, started, errors } = await blockJob();
  expect(started).toEqual([2000, 3000, YEAR_MS + 3000]);
  expect(errors.at(-1)).toMatchObject({
    code: "QUORATE_JOB_BLOCKED",
    message: expect.stringContaining("2031-01-01T00:00:03.000Z"),
    hint: expect.stringContaining("resetJob"),
  });
  expect((await settle(b.locks.inspectJob(name)))?.blockedForMs).toBeGreaterThan(YEAR_MS - 5000);
  expect(await settle(b.locks.runOnce("other", { dueAt: Date.now() }, () => {}))).toBe(true);
});

test("after a reset, a job continues, and lists only past due times as missed", async () => {
  const { b, started } = await blockJob();
  expect(await settle(b.locks.resetJob(name))).toBe(true);
  expect(await settle(b.locks.runOnce(name, { dueAt: start + 3000 }, () => {}))).toBe(false);
  await pass(2000);
  expect(started.slice(3)).toEqual([6000, 7000]);
  expect(await settle(b.locks.inspectJob(name))).toEqual({
    lastRun: expect.objectContaining({ status: "succeeded" }),
    isFailing: false,
    latestDueAt: start + 7000,
    running: [],
    incomplete: [
      { reason: "missed", after: start + 3000, dueAt: expect.closeTo(start + 5200, -2) },
    ],
  });
});

test("a reset changes nothing in a job that is not blocked", async () => {
  const { a } = await startCluster();
  const early = { dueAt: Date.now() + 30_000 };
  await settle(a.locks.runOnce(name, early, () => {}));
  expect(await settle(a.locks.resetJob(name))).toBe(false);
  expect(await settle(a.locks.runOnce(name, early, () => {}))).toBe(false);
});

test("a run with a future due time that finishes after the reset hides no later report", async () => {
  const { a } = await startCluster();
  const { startRun, finishRun } = a.node.call.locks;
  a.ahead.wallMs = YEAR_MS;
  const future = { name, id: "1", owner: "a", ttlMs: 1000, dueAt: start + YEAR_MS };
  await settle(startRun({ ...future, previousDueAt: 0 }));
  a.ahead.wallMs = 0;
  await settle(a.locks.resetJob(name));
  await settle(finishRun({ name, id: "1" }));
  await pass(5000);
  const onIncomplete = vi.fn<(run: object) => void>();
  const run = { dueAt: Date.now(), previousDueAt: Date.now() - 1000, onIncomplete };
  await settle(a.locks.runOnce(name, run, () => {}));
  expect(onIncomplete.mock.calls.flat()).toMatchObject([{ reason: "missed" }]);
});

test("one node whose clock is ahead neither blocks a job nor causes a report", async () => {
  const { b } = await startCluster();
  const run = (options: RunOptions) => settle(b.locks.runOnce(name, options, () => {}));
  await run({ dueAt: start });
  await expect(run({ dueAt: start + YEAR_MS })).rejects.toMatchObject({
    code: "QUORATE_CLOCK_AHEAD",
  });
  expect(await run({ dueAt: start + 1000, previousDueAt: start + YEAR_MS })).toBe(true);
  expect(await settle(b.locks.inspectJob(name))).toMatchObject({ incomplete: [] });
});

test("the default report names all due times of a gap, and not only the last", async () => {
  const { a } = await startCluster();
  using warn = vi.spyOn(console, "warn").mockImplementation(() => {});
  await settle(a.locks.runOnce(name, { dueAt: 1000 }, () => {}));
  await settle(a.locks.runOnce(name, { dueAt: 5000, previousDueAt: 4000 }, () => {}));
  expect(warn).toHaveBeenCalledExactlyOnceWith(
    expect.stringMatching(/missed .* after \S+01.000Z, up to and including \S+04.000Z$/),
  );
});
