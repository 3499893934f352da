// Jobs on three members, with the real schedulers in virtual time.

import { Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Cron as NestCron, ScheduleModule } from "@nestjs/schedule";
import { Cron, scheduledJobs } from "croner";
import { schedule } from "node-cron";
import { expect, test, vi } from "vitest";
import { once } from "../src/croner.ts";
import type { Locks } from "../src/index.ts";
import { oncePer } from "../src/interval.ts";
import { OncePer } from "../src/nestjs.ts";
import { coordinator } from "../src/node-cron.ts";
import { pass, settle, start, startCluster } from "./support/cluster.ts";

type Work = (run: { readonly dueAt: number }) => unknown;
const [name, pattern, everyMs] = ["a:job", "*/2 * * * * *", 2000];

async function startNest(locks: Locks, work: Work, decorators: readonly unknown[]) {
  class Reports {
    readonly locks = locks;
    report(run: { readonly dueAt: number }) {
      return work(run);
    }
  }
  // The compiler emits these calls for decorators.
  const method = Object.getOwnPropertyDescriptor(Reports.prototype, "report");
  const decorated = Reflect.decorate(
    decorators as MethodDecorator[],
    Reports.prototype,
    "report",
    method,
  );
  Object.defineProperty(Reports.prototype, "report", decorated);
  class App {
    readonly name = "app";
  }
  Module({ imports: [ScheduleModule.forRoot()], providers: [Reports] })(App);
  return NestFactory.createApplicationContext(App, { logger: false, abortOnError: false });
}

const schedulers: Record<string, (locks: Locks, work: Work) => unknown> = {
  "node-cron": (locks, work) =>
    schedule(pattern, ({ date }) => work({ dueAt: Number(date) }), {
      name,
      distributed: true,
      runCoordinator: coordinator(locks),
    }),
  croner: (locks, work) => {
    // Names are unique in a process, and this one stands for three.
    scheduledJobs.length = 0;
    return new Cron(pattern, { name }, once(locks, work));
  },
  setInterval: (locks, work) => {
    const guard = oncePer(locks, { name, everyMs }, work);
    return setInterval(() => void guard(), 1600);
  },
  "@nestjs/schedule": (locks, work) =>
    startNest(locks, work, [NestCron(pattern), OncePer({ name, everyMs })]),
  "@nestjs/schedule below the guard": (locks, work) =>
    startNest(locks, work, [OncePer({ name, everyMs }), NestCron(pattern)]),
};

test.each(Object.entries(schedulers))(
  "three instances with %s run each due time once",
  async (_name, scheduler) => {
    const { a, all } = await startCluster();
    const started: number[] = [];
    for (const { locks } of all) await scheduler(locks, ({ dueAt }) => started.push(dueAt - start));
    await pass(9000);
    expect(started).toEqual([4000, 6000, 8000, 10_000]);
    expect(await settle(a.locks.inspectJob(name))).toEqual({
      latestDueAt: start + 10_000,
      running: [],
      incomplete: [],
    });
  },
);

test("a run whose owner is cut off is not repeated, and the next run reports it and the missed due times", async () => {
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
    latestDueAt: 1,
    running: [],
    incomplete: [],
  });
});
