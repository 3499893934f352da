// A work queue stored in a SQLite table. Tasks are added as part of your own transaction, and run
// at least once on any node. Workers hold a lease on each task, so if a worker crashes, another one
// picks the task up when the lease expires.

import { setTimeout } from "node:timers/promises";
import { type Database, openDatabase, sql, type SqlFragment } from "@quorate/sqlite";

export type Task = { readonly id: number; readonly payload: string; readonly attempts: number };
/**
 * A task handler. It may run more than once for the same task, so use `task.id` as an idempotency
 * key.
 */
export type Handle = (task: Task, signal: AbortSignal) => Promise<void>;

const LEASE_SECONDS = 30;
const MAX_ATTEMPTS = 5;
const POLL_MS = 200;
/** The current time. In a write, this comes from the leader's clock. */
const now = sql`unixepoch('subsec')`;

/** `autoincrement` stops a new task from reusing the ID of a finished one. */
const createTasks = `
  create table tasks (
    id integer primary key autoincrement,
    payload text not null,
    attempts integer not null default 0,
    due_at real,
    error text
  ) strict;
  create index tasks_by_due_at on tasks (due_at);`;

/** Returns a statement that enqueues a task, for you to run in your own transaction or batch. */
export function enqueue(payload: string): SqlFragment {
  return sql`insert into tasks (payload, due_at) values (${payload}, ${now})`;
}

/**
 * Runs tasks one at a time until the database is closed. Start one or more workers on each node.
 */
export async function runWorker(
  db: Database,
  handle: Handle,
  pause: (ms: number) => Promise<void> = setTimeout,
): Promise<void> {
  while (!db.signal.aborted) {
    try {
      const task = await claim(db);
      if (task !== undefined) {
        await run(db, task, handle);
        continue;
      }
    } catch (error) {
      if (!db.signal.aborted) console.error("Couldn't process the queue, will retry:", error);
    }
    await pause(POLL_MS);
  }
}

async function claim(db: Database): Promise<Task | undefined> {
  const next = sql`select id from tasks where due_at <= ${now} order by due_at, id limit 1`;
  // Poll with a stale read, which is served locally, to avoid network traffic and writes while no
  // tasks are due.
  const due = await db.stale.sql`${next}`;
  if (due.length === 0) return undefined;
  // Count the attempt up front, so that a task that crashes its worker still runs out of attempts.
  const [task] = await db.sql<Task>`
    update tasks
    set attempts = attempts + 1,
        due_at = case when attempts + 1 < ${MAX_ATTEMPTS} then ${now} + ${LEASE_SECONDS} end
    where id = (${next})
    returning id, payload, attempts`;
  return task;
}

async function run(db: Database, task: Task, handle: Handle): Promise<void> {
  try {
    await handle(task, AbortSignal.any([db.signal, AbortSignal.timeout(LEASE_SECONDS * 1000)]));
  } catch (error) {
    // If `attempts` has changed, another worker has claimed the task, so leave its lease alone.
    await db.sql`
      update tasks
      set error = ${String(error)},
          due_at = case when attempts < ${MAX_ATTEMPTS} then ${now} + ${2 ** task.attempts} end
      where id = ${task.id} and attempts = ${task.attempts}`;
    return;
  }
  await db.sql`delete from tasks where id = ${task.id}`;
}

export function signUp(db: Database, email: string): Promise<void> {
  return db.transaction(
    async (tx) => {
      await tx.sql`${enqueue(`welcome ${email}`)}`;
      await tx.sql`insert into users (email) values (${email})`;
    },
    { retries: 3 },
  );
}

export const migrations = ["create table users (email text primary key)", createTasks];

if (import.meta.main) {
  const db = await openDatabase({ data: ":memory:" });
  await db.migrate(migrations);
  void runWorker(db, async ({ id, payload }) => console.log(`task ${id}: ${payload}`));
  await signUp(db, "ada@example.org");
  while ((await db.sql`select id from tasks`).length > 0) await setTimeout(POLL_MS);
  await db.close();
}
