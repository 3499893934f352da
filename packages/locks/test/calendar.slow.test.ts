// Summer time, months and weekdays. Each real scheduler runs in virtual time. Its guard must pass
// the time of each call as `dueAt`, and the time of the previous call as `previousDueAt`.

import { Cron as NestCron } from "@nestjs/schedule";
import { systemClock } from "@quorate/contracts";
import { Cron } from "croner";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { Locks, RunOptions } from "../src/index.ts";
import { OncePer } from "../src/schedulers/nestjs.ts";
import { settle, startCluster } from "./support/cluster.ts";
import { decorate, startCroner, startNest, startNodeCron } from "./support/schedulers.ts";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

type Scheduler = (locks: Locks, pattern: string, zone: string) => unknown;
const schedulers: Record<string, Scheduler> = {
  "node-cron": (locks, pattern, timezone) => startNodeCron(locks, { pattern, timezone }, () => {}),
  croner: (locks, pattern, timezone) => startCroner(locks, { pattern, timezone }, () => {}),
  NestJS: (locks, pattern, timeZone) =>
    startNest(locks, [NestCron(pattern, { timeZone }), OncePer()], () => {}),
};

/**
 * Days on which summer time begins or ends. Lord Howe shifts by half an hour, and Santiago shifts
 * at midnight.
 */
const changes = [
  ["Europe/London", "2027-03-28T01:00Z"],
  ["Europe/London", "2027-10-31T01:00Z"],
  ["America/New_York", "2027-11-07T06:00Z"],
  ["Australia/Lord_Howe", "2027-04-03T15:00Z"],
  ["Australia/Lord_Howe", "2027-10-02T15:30Z"],
  ["America/Santiago", "2027-09-05T04:00Z"],
] as const;

/** Returns the calls of a guard, with times as strings. */
async function observe(begin: (locks: Locks) => unknown, from: number, forMs: number) {
  vi.useFakeTimers({ now: from });
  onTestFinished(() => void vi.useRealTimers());
  const format = (time = 0) => new Date(time).toISOString();
  const calls: { at: string; dueAt: string; previousDueAt: string }[] = [];
  const runOnce = async (_name: string, { dueAt, previousDueAt }: RunOptions) => {
    const at = format(Math.floor(Date.now() / 1000) * 1000);
    calls.push({ at, dueAt: format(dueAt), previousDueAt: format(previousDueAt) });
    return false;
  };
  const scheduled = await begin({ clock: systemClock, runOnce } as unknown as Locks);
  if (scheduled instanceof Cron) {
    await runCroner(scheduled, from + forMs);
  } else {
    await vi.advanceTimersByTimeAsync(forMs);
  }
  vi.clearAllTimers();
  const expected = calls.map(({ at, previousDueAt }, position) => ({
    at,
    dueAt: at,
    previousDueAt: calls[position - 1]?.at ?? previousDueAt,
  }));
  return { calls, expected };
}

/**
 * Runs a job of Croner until `end`, and skips the time between its runs. Croner wakes every 30
 * seconds, and simulating each of these timers would take a minute.
 */
async function runCroner(job: Cron, end: number): Promise<void> {
  for (let next = Number(job.nextRun()); next < end; next = Number(job.nextRun())) {
    vi.setSystemTime(next - 60_000);
    await vi.advanceTimersByTimeAsync(61_000);
  }
}

describe.each(Object.entries(schedulers))("%s", (_name, scheduler) => {
  test.each(changes)("names its due times in %s around %s", async (zone, change) => {
    for (const pattern of ["0 0 * * *", "30 1 * * *", "15 2 * * *", "20 0-3 * * *"]) {
      const begin = (locks: Locks) => scheduler(locks, pattern, zone);
      const { calls, expected } = await observe(
        begin,
        Date.parse(change) - 27 * HOUR_MS,
        3 * DAY_MS,
      );
      expect({ pattern, calls }).toEqual({ pattern, calls: expected });
      expect(calls.length).toBeGreaterThan(1);
    }
  });
});

test.each([
  ["0 0 1 * *", Array.from({ length: 14 }, (_, month) => Date.UTC(2030, month + 1, 1))],
  ["0 9 * * 1-5", [3, 4, 7, 8].map((day) => Date.UTC(2030, 0, day, 9))],
  ["0 0 29 2 *", [2032, 2036].map((year) => Date.UTC(year, 1, 29))],
])("NestJS runs every due time of %s, without a report", async (pattern, times) => {
  const { a } = await startCluster();
  const work = vi.fn<() => void>();
  const onIncomplete = vi.fn<() => void>();
  const decorators = [NestCron(pattern, { timeZone: "UTC" }), OncePer({ onIncomplete })];
  const service = new (decorate(a.locks, decorators, work))();
  for (const time of times) {
    vi.setSystemTime(time);
    await settle(Promise.resolve(service.report()));
  }
  expect(work).toHaveBeenCalledTimes(times.length);
  expect(onIncomplete).not.toHaveBeenCalled();
});

test("a daily method with its own timer runs on the day that has 23 hours", async () => {
  const { a } = await startCluster();
  const work = vi.fn<() => void>();
  const service = new (decorate(a.locks, [OncePer({ everyMs: DAY_MS })], work))();
  for (const time of ["03-30T01:30+01:00", "03-31T01:30+01:00", "04-01T01:30+02:00"]) {
    vi.setSystemTime(Date.parse(`2030-${time}`));
    await settle(Promise.resolve(service.report()));
  }
  expect(work).toHaveBeenCalledTimes(3);
});

test("a NestJS node that starts in the repeated hour names the first due time", async () => {
  const decorators = [NestCron("30 1 * * *", { timeZone: "Europe/London" }), OncePer()];
  const begin = (locks: Locks) => startNest(locks, decorators, () => {});
  const { calls } = await observe(begin, Date.parse("2027-10-31T01:10Z"), HOUR_MS);
  expect(calls.filter(({ dueAt }) => dueAt !== "2027-10-31T00:30:00.000Z")).toEqual([]);
});
