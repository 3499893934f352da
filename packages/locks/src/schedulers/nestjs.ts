// A guard for methods with `@Cron` or `@Interval` of `@nestjs/schedule`. NestJS passes no due time
// to a method, so the guard reads the schedule from the metadata of these decorators.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { CronTime } from "cron";
import { jobFields, type JobOptions, type RunOptions, type Work } from "../jobs/options.ts";
import { quietOnClose } from "../jobs/quiet-close.ts";
import type { Locks } from "../locks.ts";
import * as inputs from "../state/inputs.ts";
import { lastDueAt, type NextDueAt, nextSecond } from "./due-times.ts";

/** The options of `OncePer`. */
export type OncePerOptions = JobOptions & {
  /** The name of the job. Default: the name in `@Cron` or `@Interval`, or `Class.method`. */
  readonly name?: string;
  /** The interval of a method that has neither `@Cron` nor `@Interval`, in ms, at least 100. */
  readonly everyMs?: number;
};

type Service = { readonly locks: Locks };
type Schedule = {
  readonly name: string | undefined;
  readonly cron: CronMetadata | undefined;
  readonly intervalMs: number | undefined;
};
type CronMetadata = {
  /** A pattern, a `Date`, or a `DateTime` of luxon. */
  readonly cronTime: string | { valueOf(): number };
  readonly timeZone?: string;
  readonly utcOffset?: number;
  readonly waitForCompletion?: boolean;
};

/** A timer may fire this much too early. */
const EARLY_MS = 20;
/**
 * A call that comes this long after its due time is not from the schedule, unless the process has
 * stalled.
 */
const LATE_MS = 60_000;
/**
 * The shortest gap between two runs, as a share of the interval. It is below 1, so that a run is
 * not skipped only because the previous run was late.
 */
const SHORTEST_SHARE_OF_INTERVAL = 0.9;

const oncePerOptions = schema.exactObject<OncePerOptions>({
  name: schema.optional(inputs.jobName),
  everyMs: schema.optional(inputs.everyMs),
  ...jobFields,
});

/**
 * Decorates a method, so that one node runs it for each due time of its `@Cron`, or once in
 * each `@Interval`. The guide lists how the options of these decorators apply across nodes.
 *
 * The class needs a property `locks`. The method receives `{ token, signal, dueAt, attempt }`.
 * Errors go to the logger of the scheduler. `@Timeout` is rejected with `QUORATE_OPTIONS_INVALID`.
 */
export function OncePer(options: OncePerOptions = {}) {
  checkArgument(oncePerOptions, "options", options);
  const { name: givenName, everyMs, ...job } = options;
  return (_prototype: Service, key: string | symbol, descriptor: PropertyDescriptor): void => {
    const method = descriptor.value as Work; // the decorated method
    async function guarded(this: Service): Promise<void> {
      checkArgument(schema.port("Locks", "runOnce"), "this.locks", this.locks);
      // Another decorator may have wrapped the guard before `@Cron` was applied.
      const schedule = scheduleOf([Reflect.get(this, key), guarded]);
      const name = givenName ?? schedule.name ?? `${this.constructor.name}.${String(key)}`;
      const now = Math.floor(this.locks.clock.wallTime());
      const { cron, intervalMs = everyMs } = schedule;
      const timing = cron ? cronTiming(cron, now) : intervalTiming(intervalMs, now);
      const work = quietOnClose(method.bind(this));
      const hasRun = await this.locks.runOnce(name, { ...timing, ...job }, work);
      if (!hasRun && now - timing.dueAt > LATE_MS) throw calledOutsideSchedule(name, timing.dueAt);
    }
    // Throws if `@Timeout` is already applied, so that the mistake shows before the application
    // starts.
    scheduleOf([method]);
    // The guard inherits the metadata of earlier decorators, so that the order of the decorators
    // does not matter.
    Object.setPrototypeOf(guarded, method);
    descriptor.value = guarded;
  };
}

/** Reads the schedule from the metadata of the first method that has it. Throws for `@Timeout`. */
function scheduleOf(methods: readonly unknown[]): Schedule {
  // NestJS loads reflect-metadata, which adds this function.
  const { getMetadata } = Reflect as { getMetadata?: (key: string, target: unknown) => unknown };
  const read = (key: string) =>
    methods
      .map((method) => (typeof method === "function" ? getMetadata?.(key, method) : undefined))
      .find((value) => value !== undefined);
  if (read("SCHEDULE_TIMEOUT_OPTIONS") !== undefined) {
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: "@OncePer cannot guard @Timeout: each node counts it from its own start",
      hint: "Use @Cron with a Date, or acquire a lock in the method.",
    });
  }
  // The decorators of @nestjs/schedule store values of these shapes.
  const interval = read("SCHEDULE_INTERVAL_OPTIONS") as { readonly timeout: number } | undefined;
  const cron = read("SCHEDULE_CRON_OPTIONS") as CronMetadata | undefined;
  const name = read("SCHEDULER_NAME") as string | undefined;
  return { name, cron, intervalMs: interval?.timeout };
}

function cronTiming(cron: CronMetadata, now: number): RunOptions {
  const noOverlap = cron.waitForCompletion === true;
  if (typeof cron.cronTime !== "string") return { dueAt: cron.cronTime.valueOf(), noOverlap };
  const next = calendarOf(cron.cronTime, cron);
  const dueAt = Number(lastDueAt(next, nextSecond(now + EARLY_MS)));
  return { dueAt, previousDueAt: lastDueAt(next, dueAt), noOverlap };
}

/**
 * Returns the timing of a method with an interval. Each node counts the interval from its own
 * start, so the nodes have no common due times. The cluster enforces a gap between runs
 * instead.
 */
function intervalTiming(intervalMs: number | undefined, now: number): RunOptions {
  if (intervalMs === undefined) {
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: "a method with @OncePer has no schedule",
      hint: "Add @Cron or @Interval. If you call the method from your own timer, pass everyMs.",
    });
  }
  return { dueAt: now, minGapMs: Math.floor(intervalMs * SHORTEST_SHARE_OF_INTERVAL) };
}

function calendarOf(pattern: string, { timeZone, utcOffset }: CronMetadata): NextDueAt {
  const time = new CronTime(pattern, timeZone ?? null);
  const zone = typeof utcOffset === "number" ? formatOffset(utcOffset) : time.timeZone;
  return (after) => time.getNextDateFrom(new Date(after), zone).toMillis();
}

function formatOffset(minutes: number): string {
  const hoursAndMinutes = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return `UTC${minutes < 0 ? "-" : "+"}${hoursAndMinutes}`;
}

function calledOutsideSchedule(name: string, dueAt: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      `job "${name}" did not run: it was called more than a minute after its due time ` +
      `${new Date(dueAt).toISOString()}, which does not start again`,
    hint: "To run the work outside the schedule, move it into a method without @OncePer.",
  });
}
