// The rules of jobs that run once. A job stores its latest due time and starts only later ones. Each run holds a lock of its own:
// if that lock ends before the run has finished, the run was interrupted.

import {
  type Context,
  type ReadableTables,
  refusal,
  table,
  type WritableTables,
} from "@quorate/state";
import type { ClaimInput, ClaimName } from "./inputs.ts";
import { acquire, type Grant, queueOf, queueTables, release } from "./queue.ts";

/** Due times that did not complete, in ms since 1970. */
export type IncompleteRun =
  /** The owner lost the lock of the run. It may have done none, some or all of the work. */
  | { readonly reason: "interrupted"; readonly dueAt: number; readonly owner: string }
  /** No instance started the due times from `after` (exclusive) to `dueAt` (inclusive). */
  | { readonly reason: "missed"; readonly dueAt: number; readonly after: number };

/** A row of the table of jobs. */
export type Job = {
  readonly latestDueAt: number;
  readonly running: readonly {
    readonly dueAt: number;
    readonly owner: string;
    readonly id: string;
  }[];
  /** `foundAt` is the due time of the run that detected it. */
  readonly incomplete: readonly { readonly run: IncompleteRun; readonly foundAt: number }[];
  /** The latest due time that has finished. Its owner has reported everything that was detected until then. */
  readonly finishedDueAt: number;
};

export type StartInput = ClaimInput & { readonly dueAt: number; readonly previousDueAt: number };
export type Started = Grant & { readonly incomplete?: readonly IncompleteRun[] };

export const jobTables = { ...queueTables, lockJobs: table<Job>("locks.jobs") };
type Readable = ReadableTables<typeof jobTables>;
type Writable = WritableTables<typeof jobTables>;

const MAX_INCOMPLETE = 32;
const MAX_RUNNING = 32;
/** A due time in the future would block all earlier ones. */
const MAX_AHEAD_MS = 60_000;

export function lockOfRun(name: string, dueAt: number): string {
  return `${name}@${dueAt}`;
}

/** Grants a due time to its first caller, who may repeat the call. Also returns the incomplete runs that the caller must report. */
export function startRun(tables: Writable, input: StartInput, context: Context): Started {
  const { name, id, dueAt } = input;
  if (dueAt > context.now + MAX_AHEAD_MS)
    throw refusal("QUORATE_CLOCK_AHEAD", { dueAt, now: context.now });
  const known = tables.lockJobs.get(name);
  const job =
    known === undefined || dueAt > known.latestDueAt ? addRun(tables, input, context) : known;
  if (!job.running.some((run) => run.id === id && run.dueAt === dueAt)) return {};
  const incomplete = job.incomplete
    .filter(({ foundAt }) => foundAt > job.finishedDueAt)
    .map(({ run }) => run);
  return {
    ...acquire(tables, { ...input, name: lockOfRun(name, dueAt), waits: false }, context),
    incomplete,
  };
}

/** Records the end of a run and releases its lock. */
export function finishRun(tables: Writable, { name, id }: ClaimName, context: Context): void {
  const job = tables.lockJobs.get(name);
  const run = job?.running.find((each) => each.id === id);
  if (job === undefined || run === undefined) return;
  const running = job.running.filter((each) => each !== run);
  tables.lockJobs.set(name, {
    ...job,
    running,
    finishedDueAt: Math.max(job.finishedDueAt, run.dueAt),
  });
  release(tables, { name: lockOfRun(name, run.dueAt), id }, context);
}

/** Separates the unfinished runs that still hold their lock from the others. */
export function runsOf(tables: Readable, name: string, context: Context) {
  const all = tables.lockJobs.get(name)?.running ?? [];
  const running = all.filter(
    ({ id, dueAt }) => queueOf(tables, lockOfRun(name, dueAt), context)[0]?.id === id,
  );
  const interrupted = all
    .filter((run) => !running.includes(run))
    .map(({ dueAt, owner }): IncompleteRun => ({ reason: "interrupted", dueAt, owner }));
  return { running, interrupted };
}

function addRun(
  tables: Writable,
  { name, id, owner, dueAt, previousDueAt }: StartInput,
  context: Context,
): Job {
  const {
    latestDueAt = dueAt,
    incomplete = [],
    finishedDueAt = 0,
  } = tables.lockJobs.get(name) ?? {};
  const { running, interrupted: found } = runsOf(tables, name, context);
  if (running.length >= MAX_RUNNING) throw refusal("QUORATE_BUSY", { maxRunning: MAX_RUNNING });
  if (previousDueAt > latestDueAt)
    found.push({ reason: "missed", dueAt: previousDueAt, after: latestDueAt });
  const job = {
    latestDueAt: dueAt,
    running: [...running, { dueAt, owner, id }],
    incomplete: [...incomplete, ...found.map((run) => ({ run, foundAt: dueAt }))].slice(
      -MAX_INCOMPLETE,
    ),
    finishedDueAt,
  };
  tables.lockJobs.set(name, job);
  return job;
}
