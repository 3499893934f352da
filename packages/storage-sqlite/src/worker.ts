// The worker thread for a store's database. SQLite calls block on disk I/O, so they can't run on
// the thread that sends heartbeats. Requests are handled in order.

import { parentPort, workerData } from "node:worker_threads";
import { Channel, type ChannelMessage } from "@quorate/contracts/adapter-kit";
import type { DatabasePlace } from "./database/database.ts";
import { logDatabase, snapshotDatabase } from "./database/formats.ts";
import { LogEngine } from "./log/log-engine.ts";
import { SnapshotEngine } from "./snapshots/snapshot-engine.ts";
import { translateError } from "./database/sqlite-errors.ts";

/** The worker's `workerData`. `file` is the database path, for use in error messages. */
export type WorkerStart = DatabasePlace & {
  readonly engine: "log" | "snapshots";
  readonly file: string;
};

/**
 * A request to call an engine method. The first request must be `load` and the last must be
 * `close`.
 */
export type WorkerRequest = {
  readonly method: PropertyKey;
  readonly parameters: readonly unknown[];
};

export type WorkerMethods = { readonly callEngine: (request: WorkerRequest) => unknown };

// The cast is safe because this worker is only ever started by `WorkerLink`.
const start = workerData as WorkerStart;
const Engine = start.engine === "log" ? LogEngine : SnapshotEngine;
const kind = start.engine === "log" ? logDatabase : snapshotDatabase;
let engine: object | undefined;

void new Channel({
  port: {
    post: (batch) => parentPort?.postMessage(batch, batch.flatMap(buffersOf)),
    listen: (onBatch) => void parentPort?.on("message", onBatch),
  },
  // Send each response right away, rather than after the next request, which could block on the
  // disk.
  clock: { defer: (flush) => queueMicrotask(flush) },
  methods: { callEngine } satisfies WorkerMethods,
  onError: (error) => {
    throw error;
  },
});

function callEngine({ method, parameters }: WorkerRequest): unknown {
  // Defer closing the port so that the response is sent before the thread exits.
  if (method === "close") setImmediate(() => parentPort?.close());
  try {
    if (method === "load") engine = new Engine(start);
    // If `load` failed, there's no engine for `close` to close.
    if (engine === undefined) return undefined;
    return Reflect.apply(Reflect.get(engine, method), engine, parameters);
  } catch (error) {
    const { file } = start;
    const action = method === "load" ? "open" : "read or write";
    const corrupted = (found: string) =>
      kind.corrupted({ file, expected: "a valid database", found });
    throw translateError(error, { action, file, corrupted });
  }
}

/**
 * Returns the buffers to transfer with a response. Transferring is safe because each read allocates
 * its own buffer.
 */
function buffersOf(message: ChannelMessage): ArrayBuffer[] {
  const result = message[0] === "result" ? message[2] : undefined;
  if (result instanceof Uint8Array) return [result.buffer as ArrayBuffer];
  if (typeof result !== "object" || result === null || !("reads" in result)) return [];
  return (result as ReturnType<LogEngine["run"]>).reads.map(({ bytes }) => bytes.buffer);
}
