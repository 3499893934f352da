// The worker thread of a store's database. SQLite's calls block until the disk has responded, so
// they must not run on the thread that sends heartbeats. Requests are processed in order.

import { parentPort, workerData } from "node:worker_threads";
import { Channel, type ChannelMessage } from "@quorate/contracts/adapter-kit";
import type { DatabasePlace } from "./database/database.ts";
import { logDatabase, snapshotDatabase } from "./database/formats.ts";
import { LogEngine } from "./log/log-engine.ts";
import { SnapshotEngine } from "./snapshots/snapshot-engine.ts";
import { translateError } from "./database/sqlite-errors.ts";

/** The `workerData` of a worker. `file` is the path of the database, for error messages. */
export type WorkerStart = DatabasePlace & {
  readonly engine: "log" | "snapshots";
  readonly file: string;
};

/** A call of a method of the engine. The first request is `load`, and the last is `close`. */
export type WorkerRequest = {
  readonly method: PropertyKey;
  readonly parameters: readonly unknown[];
};

export type WorkerMethods = { readonly callEngine: (request: WorkerRequest) => unknown };

// The cast holds because only `WorkerLink` starts this worker.
const start = workerData as WorkerStart;
const Engine = start.engine === "log" ? LogEngine : SnapshotEngine;
const kind = start.engine === "log" ? logDatabase : snapshotDatabase;
let engine: object | undefined;

void new Channel({
  port: {
    post: (batch) => parentPort?.postMessage(batch, batch.flatMap(buffersOf)),
    listen: (onBatch) => void parentPort?.on("message", onBatch),
  },
  // A response must not wait for the next request, which may block on the disk.
  clock: { defer: (flush) => queueMicrotask(flush) },
  methods: { callEngine } satisfies WorkerMethods,
  onError: (error) => {
    throw error;
  },
});

function callEngine({ method, parameters }: WorkerRequest): unknown {
  // The thread ends after it has sent the response.
  if (method === "close") setImmediate(() => parentPort?.close());
  try {
    if (method === "load") engine = new Engine(start);
    // After a failed `load`, `close` has no engine to close.
    if (engine === undefined) return undefined;
    return Reflect.apply(Reflect.get(engine, method), engine, parameters);
  } catch (error) {
    const { file } = start;
    const action = method === "load" ? "open" : "read or write";
    const corrupted = (found: string) =>
      kind.corrupted({ file, expected: "a sound database", found });
    throw translateError(error, { action, file, corrupted });
  }
}

/**
 * Returns the buffers of a result. They can be transferred, because each read allocates its own.
 */
function buffersOf(message: ChannelMessage): ArrayBuffer[] {
  const result = message[0] === "result" ? message[2] : undefined;
  if (result instanceof Uint8Array) return [result.buffer as ArrayBuffer];
  if (typeof result !== "object" || result === null || !("reads" in result)) return [];
  return (result as ReturnType<LogEngine["run"]>).reads.map(({ bytes }) => bytes.buffer);
}
