// The worker thread of a store's database. SQLite's calls block until the disk has responded, so they must not run on the
// thread that sends heartbeats. Requests are processed in order.

import { parentPort, workerData } from "node:worker_threads";
import type { ErrorFacts } from "@quorate/contracts";
import type { DatabasePlace } from "./database/database.ts";
import { logDatabase, snapshotDatabase } from "./database/formats.ts";
import { LogEngine } from "./log/log-engine.ts";
import { SnapshotEngine } from "./snapshots/snapshot-engine.ts";
import { translateError } from "./database/sqlite-errors.ts";

/** `file` is the path of the database, for errors. */
export type WorkerStart = DatabasePlace & {
  readonly engine: "log" | "snapshots";
  readonly file: string;
};

/** A call of a method of the engine. The first is `load`, the last is `close`. */
export type WorkerRequest = {
  readonly method: PropertyKey;
  readonly parameters: readonly unknown[];
};

export type WorkerAnswer = { readonly answer: unknown } | { readonly refusal: ErrorFacts };

// `WorkerLink` passes these values.
const start = workerData as WorkerStart;
const [Engine, kind] =
  start.engine === "log" ? [LogEngine, logDatabase] : [SnapshotEngine, snapshotDatabase];
let engine: object | undefined;

parentPort?.on("message", ({ method, parameters }: WorkerRequest) => {
  try {
    if (method === "load") engine = new Engine(start);
    const answer: unknown =
      engine && Reflect.apply(Reflect.get(engine, method), engine, parameters);
    parentPort?.postMessage({ answer }, buffersOf(answer));
  } catch (error) {
    const { file } = start;
    const action = method === "load" ? "open" : "read or write";
    const damaged = (found: string) => kind.damaged({ file, expected: "a sound database", found });
    // An error loses its own fields on the way to another thread.
    const { code, message, hint, details, cause } = translateError(error, {
      action,
      file,
      damaged,
    });
    parentPort?.postMessage({ refusal: { code, message, hint, details, cause } }, []);
  }
  if (method === "close") parentPort?.close();
});

/** Returns the buffers to transfer. Each read has buffers of its own. */
function buffersOf(answer: unknown): ArrayBuffer[] {
  if (answer instanceof Uint8Array) return [answer.buffer as ArrayBuffer];
  if (typeof answer !== "object" || answer === null || !("reads" in answer)) return [];
  return (answer as ReturnType<LogEngine["run"]>).reads.map(({ bytes }) => bytes.buffer);
}
