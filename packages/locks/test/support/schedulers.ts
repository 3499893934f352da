// Starts the real schedulers, and records what the work of a job does.

import { Logger, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ScheduleModule } from "@nestjs/schedule";
import { Cron, type CronOptions, scheduledJobs } from "croner";
import { schedule, type TaskFn, type TaskOptions } from "node-cron";
import { onTestFinished, vi } from "vitest";
import { once } from "../../src/schedulers/croner.ts";
import type { JobOptions, JobRun, Locks } from "../../src/index.ts";
import { coordinator } from "../../src/schedulers/node-cron.ts";
import { start } from "./cluster.ts";

export const name = "a:job";
export const silent = { info() {}, warn() {}, error() {}, debug() {} };

type Run = Pick<JobRun, "dueAt"> & Partial<JobRun>;
export type Work = (run: Run) => unknown;

/**
 * Returns work that takes `ms`, and a record of its runs. The recorded due times are relative to
 * `start`.
 */
export function recordWork(ms = 0) {
  const record = { started: [] as number[], running: 0, mostRunning: 0 };
  const work = async ({ dueAt }: Run) => {
    record.started.push(dueAt - start);
    record.running += 1;
    record.mostRunning = Math.max(record.mostRunning, record.running);
    await new Promise((resolve) => setTimeout(resolve, ms));
    record.running -= 1;
  };
  return { record, work };
}

/** Collects the errors that the schedulers log. An unhandled rejection fails the test anyway. */
export function recordErrors(): unknown[][] {
  const errors: unknown[][] = [];
  const record = (...logged: unknown[]) => void errors.push(logged);
  vi.spyOn(console, "error").mockImplementation(record);
  vi.spyOn(silent, "error").mockImplementation(record);
  vi.spyOn(Logger.prototype, "error").mockImplementation(record);
  onTestFinished(() => void vi.restoreAllMocks());
  return errors;
}

export function startNodeCron(
  locks: Locks,
  { pattern, job, ...options }: TaskOptions & { pattern: string; job?: JobOptions },
  task: TaskFn | string,
) {
  const runCoordinator = coordinator(locks, job);
  const common = { name, distributed: true, logger: silent, runCoordinator };
  const scheduled = schedule(pattern, task, { ...common, ...options });
  onTestFinished(() => scheduled.destroy());
  return scheduled;
}

export function startCroner(
  locks: Locks,
  { pattern, job, ...options }: CronOptions & { pattern: string | Date; job?: JobOptions },
  work: Work,
) {
  // Croner requires unique names within a process, but this process plays three instances.
  scheduledJobs.length = 0;
  return new Cron(pattern, { name, ...options }, once(locks, work, job));
}

/**
 * Returns a class whose method `report` has these decorators. The last decorator is applied first.
 */
export function decorate(locks: Locks, decorators: readonly unknown[], work: Work) {
  class Reports {
    readonly locks = locks;
    report(run?: Run) {
      return work(run ?? { dueAt: Number.NaN });
    }
  }
  // The compiler emits these calls for decorators.
  const { prototype } = Reports;
  const method = Object.getOwnPropertyDescriptor(prototype, "report");
  const decorated = Reflect.decorate(decorators as MethodDecorator[], prototype, "report", method);
  Object.defineProperty(prototype, "report", decorated);
  return Reports;
}

export async function startNest(locks: Locks, decorators: readonly unknown[], work: Work) {
  class App {
    readonly name = "app";
  }
  const providers = [decorate(locks, decorators, work)];
  Module({ imports: [ScheduleModule.forRoot()], providers })(App);
  return NestFactory.createApplicationContext(App, { logger: false, abortOnError: false });
}
