// The guard for methods decorated with `@Cron` or `@Interval` from `@nestjs/schedule`. NestJS
// doesn't pass the due time to the method, so the guard works it out from the decorators' metadata.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, invalidOption, schema } from "@quorate/contracts/adapter-kit";
import { CronTime } from "cron";
import { jobFields, type JobOptions, type RunOptions, type Work } from "../jobs/options.ts";
import { quietOnClose } from "../jobs/quiet-close.ts";
import type { Locks } from "../locks.ts";
import * as inputs from "../state/inputs.ts";
import { lastDueAt, type NextDueAt, nextSecond } from "./due-times.ts";

/** Options for `OncePer`. */
export type OncePerOptions = JobOptions & {
  /**
   * The job name. Defaults to the name given to `@Cron` or `@Interval`, or else to `Class.method`.
   */
  readonly name?: string;
  /**
   * The interval in milliseconds, for methods that don't use `@Cron` or `@Interval`. Must be at
   * least 100.
   */
  readonly everyMs?: number;
};

type Service = { readonly locks: Locks };
type Schedule = {
  readonly name: string | undefined;
  readonly cron: CronMetadata | undefined;
  readonly intervalMs: number | undefined;
};
type CronMetadata = {
  /** A cron pattern, a `Date` or a Luxon `DateTime`. */
  readonly cronTime: string | { valueOf(): number };
  readonly timeZone?: string;
  readonly utcOffset?: number;
  readonly waitForCompletion?: boolean;
};

/** Tolerance for timers that fire slightly early. */
const EARLY_MS = 20;
/**
 * A call that arrives this long after its due time can't have come from the scheduler, unless the
 * process stalled.
 */
const LATE_MS = 60_000;
/**
 * The minimum gap between runs, as a fraction of the interval. It's less than 1 so that a run isn't
 * skipped just because the previous one started late.
 */
const SHORTEST_SHARE_OF_INTERVAL = 0.9;

const oncePerOptions = schema.exactObject<OncePerOptions>({
  name: schema.optional(inputs.jobName),
  everyMs: schema.optional(inputs.everyMs),
  ...jobFields,
});

/**
 * Decorates a method so that only one node runs it for each `@Cron` due time or `@Interval` period.
 * See the guide for how those decorators' options behave across nodes.
 *
 * The class must have a `locks` property. The method is called with `{ token, signal, dueAt,
 * attempt }`, and errors go to the scheduler's logger. Using this with `@Timeout` throws
 * `QUORATE_OPTIONS_INVALID`.
 */
export function OncePer(options: OncePerOptions = {}) {
  checkArgument(oncePerOptions, "options", options);
  const { name: givenName, everyMs, ...job } = options;
  return (_prototype: Service, key: string | symbol, descriptor: PropertyDescriptor): void => {
    const method = descriptor.value as Work; // the decorated method
    async function guarded(this: Service): Promise<void> {
      checkArgument(schema.port("a `Locks` instance", "runOnce"), "this.locks", this.locks);
      // Check both methods, because another decorator may have wrapped the guard before `@Cron` was
      // applied.
      const schedule = scheduleOf([Reflect.get(this, key), guarded]);
      const name = givenName ?? schedule.name ?? `${this.constructor.name}.${String(key)}`;
      const now = Math.floor(this.locks.clock.wallTime());
      const { cron, intervalMs = everyMs } = schedule;
      const timing = cron ? cronTiming(cron, now) : intervalTiming(intervalMs, now);
      const work = quietOnClose(method.bind(this));
      const hasRun = await this.locks.runOnce(name, { ...timing, ...job }, work);
      if (!hasRun && now - timing.dueAt > LATE_MS) throw calledOutsideSchedule(name, timing.dueAt);
    }
    // This throws if `@Timeout` has already been applied, which catches the mistake before the
    // application starts.
    scheduleOf([method]);
    // Inherit the metadata set by earlier decorators, so that decorator order doesn't matter.
    Object.setPrototypeOf(guarded, method);
    descriptor.value = guarded;
  };
}

/**
 * Reads the schedule from the first method that has scheduling metadata. Throws if it finds
 * `@Timeout`.
 */
function scheduleOf(methods: readonly unknown[]): Schedule {
  // `Reflect.getMetadata` is added by reflect-metadata, which NestJS loads.
  const { getMetadata } = Reflect as { getMetadata?: (key: string, target: unknown) => unknown };
  const read = (key: string) =>
    methods
      .map((method) => (typeof method === "function" ? getMetadata?.(key, method) : undefined))
      .find((value) => value !== undefined);
  if (read("SCHEDULE_TIMEOUT_OPTIONS") !== undefined) {
    const message =
      "`@OncePer` can't be used with `@Timeout`, because each node measures the timeout from " +
      "its own startup";
    const hint = "Use `@Cron` with a `Date`, or acquire a lock inside the method.";
    throw invalidOption(message, hint);
  }
  // These casts match the metadata that the `@nestjs/schedule` decorators store.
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
 * Returns the run options for an interval-based method. Each node measures the interval from its
 * own startup, so the nodes don't share any due times. Instead, the cluster enforces a minimum gap
 * between runs.
 */
function intervalTiming(intervalMs: number | undefined, now: number): RunOptions {
  if (intervalMs === undefined) {
    const message = "a method decorated with `@OncePer` doesn't have a schedule";
    const hint =
      "Add `@Cron` or `@Interval`. If you call the method from your own timer, set the " +
      "`everyMs` option.";
    throw invalidOption(message, hint);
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
      `job "${name}" didn't run: it was called more than a minute after its due time ` +
      `(${new Date(dueAt).toISOString()}), and a due time can't be run again`,
    hint:
      "To run the job outside its schedule, move the code into a method that doesn't use " +
      "`@OncePer`.",
  });
}
