// The options of the real schedulers on three instances, in virtual time.

import { once as nextEvent } from "node:events";
import { createRequire } from "node:module";
import { Interval, Cron as NestCron, Timeout } from "@nestjs/schedule";
import { Cron } from "croner";
import type * as NodeCron from "node-cron";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { once } from "../src/schedulers/croner.ts";
import type { JobOptions, Locks } from "../src/index.ts";
import { oncePer } from "../src/schedulers/interval.ts";
import { OncePer } from "../src/schedulers/nestjs.ts";
import { coordinator, runOf } from "../src/schedulers/node-cron.ts";
import { pass, settle, start, startCluster } from "./support/cluster.ts";
import {
  decorate,
  name,
  recordErrors,
  recordWork,
  silent,
  startCroner,
  startNest,
  startNodeCron,
  type Work,
} from "./support/schedulers.ts";

type Wishes = { readonly exclusive?: boolean; readonly job?: JobOptions };
type Scheduler = (locks: Locks, work: Work, wishes: Wishes) => unknown;

const pattern = "*/2 * * * * *";
const everyMs = 2000;
const asTask = (work: Work): NodeCron.TaskFn => {
  return (context) => work({ ...runOf(context), dueAt: Number(context.date) });
};

/** Each scheduler fires at every even second, beginning 4000 ms after the start. */
const schedulers: Record<string, Scheduler> = {
  "node-cron": (locks, work, { exclusive = false, job = {} }) =>
    startNodeCron(locks, { pattern, noOverlap: exclusive, job }, asTask(work)),
  croner: (locks, work, { exclusive = false, job = {} }) =>
    startCroner(locks, { pattern, protect: exclusive, job }, work),
  NestJS: (locks, work, { exclusive = false, job }) =>
    startNest(
      locks,
      [NestCron(pattern, { name, waitForCompletion: exclusive }), OncePer(job)],
      work,
    ),
  "NestJS below the guard": (locks, work, { exclusive = false, job }) =>
    startNest(
      locks,
      [OncePer({ name, ...job }), NestCron(pattern, { waitForCompletion: exclusive })],
      work,
    ),
  every: (locks, work, { exclusive, job }) =>
    setTimeout(() => locks.every(name, { everyMs, noOverlap: exclusive, ...job }, work), 1500),
  setInterval: (locks, work, { exclusive, job }) => {
    const guard = oncePer(locks, { name, everyMs, noOverlap: exclusive, ...job }, work);
    setTimeout(() => setInterval(() => void guard(), 500), 1000);
  },
};

type Member = Awaited<ReturnType<typeof startCluster>>["a"];
const closings: Record<string, (member: Member) => Promise<void>> = {
  "the node": ({ node }) => node.close({ timeoutMs: 2000 }),
  "the node at once": ({ node }) => node.close({ timeoutMs: 0 }),
  "the locks": ({ locks }) => locks.close({ timeoutMs: 2000 }),
};

describe.each(Object.entries(schedulers))("with %s", (_name, scheduler) => {
  async function startAll(work: Work, wishes: Wishes = {}, instances = 3) {
    const cluster = await startCluster();
    for (const { locks } of cluster.all.slice(0, instances)) await scheduler(locks, work, wishes);
    return cluster;
  }

  test("three nodes run each due time once, and runs may overlap", async () => {
    const { record, work } = recordWork(2500);
    const { a } = await startAll(work);
    await pass(9000);
    expect(record).toMatchObject({ started: [4000, 6000, 8000, 10_000], mostRunning: 2 });
    expect(await settle(a.locks.inspectJob(name))).toMatchObject({ incomplete: [] });
  });

  test.each([1, 3])("%i nodes that prevent overlap skip, without a report", async (count) => {
    const { record, work } = recordWork(5000);
    const { a } = await startAll(work, { exclusive: true }, count);
    await pass(15_000);
    expect(record).toMatchObject({ started: [4000, 10_000, 16_000], mostRunning: 1 });
    expect(await settle(a.locks.inspectJob(name))).toMatchObject({ incomplete: [] });
  });

  test("another node retries an interrupted run, if the job has maxAttempts", async () => {
    const { a, b, c } = await startCluster();
    const wishes = { job: { ttlMs: 1000, maxAttempts: 2, onError: () => {} } };
    const work = vi.fn<Work>();
    await scheduler(b.locks, () => new Promise(b.isolate), wishes);
    const slowCalls = vi.spyOn(c.locks, "runOnce");
    slowCalls.mockImplementationOnce(async (...parameters) => {
      await new Promise((resolve) => setTimeout(resolve, 400));
      return c.locks.runOnce(...parameters);
    });
    await scheduler(c.locks, work, wishes);
    await pass(3000);
    expect(work.mock.calls.map(([run]) => run)).toMatchObject([
      { dueAt: start + 4000, attempt: 2 },
    ]);
    expect(await settle(a.locks.inspectJob(name))).toMatchObject({ running: [], incomplete: [] });
  });

  describe.each(Object.entries(closings))("closing %s", (_what, close) => {
    test("is silent while a due time waits for the cluster, and afterwards", async () => {
      const { b } = await startCluster();
      const errors = recordErrors();
      b.isolate();
      await scheduler(b.locks, () => {}, {});
      await pass(2000);
      await settle(close(b));
      await pass(5000);
      expect(errors).toEqual([]);
    });

    test("is silent if a job ends with the abort of its signal", async () => {
      const { b } = await startCluster();
      const errors = recordErrors();
      const work = vi.fn<Work>(({ signal = AbortSignal.abort() }) =>
        nextEvent(new EventTarget(), "never", { signal }),
      );
      await scheduler(b.locks, work, {});
      await pass(2000);
      await settle(close(b));
      await pass(5000);
      expect(work).toHaveBeenCalledOnce();
      expect(errors).toEqual([]);
    });
  });
});

describe("node-cron", () => {
  test("maxExecutions counts the runs of all nodes, and then ends each task", async () => {
    const { all } = await startCluster();
    const { record, work } = recordWork(2500);
    const options = { pattern, maxExecutions: 3, noOverlap: true };
    const tasks = all.map(({ locks }) => startNodeCron(locks, options, asTask(work)));
    await pass(30_000);
    expect(record.started).toEqual([4000, 8000, 12_000]);
    expect(tasks.map((task) => task.getStatus())).toEqual(["destroyed", "destroyed", "destroyed"]);
  });

  test("maxRandomDelay keeps the due time, and a stop during it interrupts the run", async () => {
    const { a } = await startCluster();
    vi.spyOn(Math, "random").mockReturnValue(0.5);
    onTestFinished(() => void vi.restoreAllMocks());
    const { record, work } = recordWork();
    const task = startNodeCron(a.locks, { pattern, maxRandomDelay: 2000 }, asTask(work));
    await pass(4000);
    await task.stop();
    await pass(100);
    expect(record.started).toEqual([4000]);
    expect(await settle(a.locks.inspectJob(name))).toMatchObject({
      running: [],
      incomplete: [{ reason: "interrupted", dueAt: start + 6000 }],
    });
  });

  test("a task that throws is listed as failed, and execute() uses no due time", async () => {
    const { a } = await startCluster();
    const work = vi.fn<NodeCron.TaskFn>().mockReturnValueOnce(1).mockRejectedValue(new Error("no"));
    const task = startNodeCron(a.locks, { pattern }, work);
    expect(await task.execute()).toBe(1);
    await pass(2000);
    const { jobs } = await settle(a.locks.listJobs());
    expect(jobs).toMatchObject([{ lastRun: { dueAt: start + 4000, status: "failed" } }]);
  });

  test("a task that throws its own error during closing is still logged", async () => {
    const { b } = await startCluster();
    const errors = recordErrors();
    startNodeCron(b.locks, { pattern }, async (context) => {
      await nextEvent(runOf(context)?.signal ?? new EventTarget(), "abort");
      throw new Error("no paper");
    });
    await pass(2000);
    await settle(b.node.close({ timeoutMs: 100 }));
    expect(errors).toEqual([[new Error("no paper")]]);
  });

  test("a task that starts later reports the due times that were missed before", async () => {
    const { a } = await startCluster();
    await settle(a.locks.runOnce(name, { dueAt: start - 4000 }, () => {}));
    const onIncomplete = vi.fn<() => void>();
    startNodeCron(a.locks, { pattern, job: { onIncomplete } }, () => {});
    await pass(2000);
    expect(onIncomplete.mock.calls).toEqual([
      [{ name, reason: "missed", after: start - 4000, dueAt: start + 2000 }],
    ]);
  });

  test("the options of a task are also found if require has loaded node-cron", async () => {
    const { all } = await startCluster();
    const required: typeof NodeCron = createRequire(import.meta.url)("node-cron");
    const { record, work } = recordWork(2500);
    const options = { name, distributed: true, noOverlap: true, logger: silent };
    for (const { locks } of all) {
      required.schedule(pattern, asTask(work), { ...options, runCoordinator: coordinator(locks) });
    }
    await pass(7000);
    required.getTasks().forEach((task) => void task.destroy());
    expect(record.started).toEqual([4000, 8000]);
  });

  test("a task whose options cannot be read is rejected", async () => {
    const { a } = await startCluster();
    const asking = coordinator(a.locks).shouldRun(`other:${new Date().toISOString()}`, 1000);
    await expect(asking).rejects.toThrow(/"other".* options couldn't be read/);
  });
});

describe("croner", () => {
  test("maxRuns counts the runs of all nodes, not the skipped calls", async () => {
    const { all } = await startCluster();
    const { record, work } = recordWork(2500);
    const options = { pattern, maxRuns: 3, protect: true };
    const jobs = all.map(({ locks }) => startCroner(locks, options, work));
    await pass(2000);
    jobs[0]?.stop();
    await pass(30_000);
    expect(record.started).toEqual([4000, 8000, 12_000]);
    expect(jobs.map((job) => job.isStopped())).toEqual([true, true, true]);
  });

  test("interval holds between nodes that have started at different times", async () => {
    const { all } = await startCluster();
    const { record, work } = recordWork();
    for (const { locks } of all) {
      startCroner(locks, { pattern: "* * * * * *", interval: 5 }, work);
      await pass(2000);
    }
    await pass(11_000);
    expect(record.started).toEqual([3000, 8000, 13_000, 18_000]);
  });

  test.each([
    [{ pattern, startAt: new Date(start + 6000), stopAt: new Date(start + 10_000) }, [6000, 8000]],
    [{ pattern: new Date(start + 4500) }, [4500]],
    [{ pattern: new Date(start - 60_000), allowPast: true }, [-60_000]],
    [{ pattern: "4 30 1 * * *", utcOffset: 90 }, [4000]],
    [{ pattern: "4 0 0 2 1 *", dayOffset: -1, timezone: "UTC" }, [4000]],
    [{ pattern, paused: true }, []],
  ])("%j runs at %j", async (options, started) => {
    const { a, all } = await startCluster();
    const { record, work } = recordWork();
    for (const { locks } of all) startCroner(locks, options, work);
    await pass(10_000);
    expect(record.started).toEqual(started);
    expect((await settle(a.locks.inspectJob(name)))?.incomplete ?? []).toEqual([]);
  });

  test("trigger() runs at once, uses no due time, and counts for protect", async () => {
    const { a, b } = await startCluster();
    const { record, work } = recordWork(2000);
    const protect = vi.fn<() => void>();
    startCroner(b.locks, { pattern, protect }, work);
    void startCroner(a.locks, { pattern, paused: true }, work).trigger();
    await pass(4000);
    expect(record).toMatchObject({ started: [2500, 6000], mostRunning: 1 });
    expect(protect).toHaveBeenCalledOnce();
  });

  test("the work receives the context, and catch receives its error", async () => {
    const { a } = await startCluster();
    const caught = vi.fn<(error: unknown) => void>();
    const guard = once(a.locks, (_run, context: string) => Promise.reject(new Error(context)));
    const job = new Cron(pattern, { name: "other", context: "no paper", catch: caught }, guard);
    await pass(2000);
    expect(caught.mock.calls).toEqual([[new Error("no paper"), job]]);
  });

  test("without catch, an outage of the cluster causes no unhandled rejection", async () => {
    const { b } = await startCluster();
    const onError = vi.fn<(error: unknown) => void>();
    b.isolate();
    startCroner(b.locks, { pattern, job: { ttlMs: 1000, onError } }, () => {});
    await pass(15_000);
    expect(onError).toHaveBeenCalledWith(expect.objectContaining({ retryable: true }));
  });
});

describe("NestJS", () => {
  test("@Interval runs once in each interval, whenever the nodes have started", async () => {
    const { a, all } = await startCluster();
    const { record, work } = recordWork();
    for (const { locks } of all) {
      await startNest(locks, [Interval(3000), OncePer()], work);
      await pass(1000);
    }
    await pass(10_000);
    expect(record.started).toEqual([5500, 8500, 11_500, 14_500]);
    expect(await settle(a.locks.inspectJob("Reports.report"))).toMatchObject({ incomplete: [] });
  });

  test.each([
    [() => NestCron(new Date(start + 4500)), [4500]],
    [() => NestCron("4 30 22 * * *", { utcOffset: -90 }), [4000]],
    [() => NestCron("*/4 * * * * *", { initialDelay: 2000, threshold: 10 }), [8000]],
    [() => NestCron(pattern, { disabled: true }), []],
  ])("%s runs at %j", async (decorator, started) => {
    const { all } = await startCluster();
    const { record, work } = recordWork();
    for (const { locks } of all) await startNest(locks, [decorator(), OncePer()], work);
    await pass(7000);
    expect(record.started).toEqual(started);
  });

  test("@Timeout, and a method without a schedule, are rejected", async () => {
    const { locks } = (await startCluster()).a;
    const call = (decorators: unknown[]) => new (decorate(locks, decorators, () => {}))().report();
    expect(() => call([OncePer(), Timeout(10)])).toThrow("can't be used with `@Timeout`");
    await expect(call([Timeout(10), OncePer()])).rejects.toThrow("can't be used with `@Timeout`");
    await expect(call([OncePer()])).rejects.toThrow("doesn't have a schedule");
  });

  test("a call outside the schedule is rejected, not skipped silently", async () => {
    const { locks } = (await startCluster()).a;
    const decorators = [NestCron("0 12 * * *", { timeZone: "UTC" }), OncePer()];
    const service = new (decorate(locks, decorators, () => {}))();
    await settle(Promise.resolve(service.report()));
    await expect(settle(Promise.resolve(service.report()))).rejects.toThrow("after its due time");
  });
});
