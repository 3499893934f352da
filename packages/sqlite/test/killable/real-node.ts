// A real node whose read processes a test can see, and queries that never end.

import type { ChildProcess } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished } from "vitest";
import { type DatabaseOptions, openDatabase } from "../../src/index.ts";

export const patient = { timeoutMs: 100_000 };
export const numbers = "with recursive n(i) as (select 1 union all select i + 1 from n)";
export const endless = `${numbers} select count(*) from n`;
/** Calls the function `began` once, and then computes without end. */
export const announced = `${numbers} select count(*) from n where i > 1 or began()`;

export async function opened(options: DatabaseOptions = {}) {
  const processes: ChildProcess[] = [];
  const onProcess = (message: unknown) => void processes.push(Object(message).process);
  subscribe("child_process", onProcess);
  onTestFinished(() => void unsubscribe("child_process", onProcess));
  const incidents: string[] = [];
  const db = await openDatabase({
    data: temporaryDirectory(),
    onEvent(event) {
      const isOfReads = event.type === "incident" && event.code === "QUORATE_WORKER_FAILED";
      if (isOfReads) incidents.push(event.detail);
    },
    ...options,
  });
  onTestFinished(() => db.close());
  await db.migrate(["create table notes (id integer primary key, body)"]);
  await db.sql`insert into notes (body) values ('first')`;
  return { db, processes, incidents };
}

/** Returns a `setup` with the function `began`, and a way to wait for its next call. */
export function announcing() {
  let next = Promise.withResolvers<void>();
  const setup = (connection: DatabaseSync) =>
    connection.function("began", () => {
      next.resolve();
      next = Promise.withResolvers();
      return 1;
    });
  return { setup, began: () => next.promise };
}
