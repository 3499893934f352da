// The worker thread of a store's database. SQLite's calls block until the disk has responded, so they must not run on the
// thread that sends heartbeats. Requests are processed in order.

import { parentPort, workerData } from "node:worker_threads";
import type { ErrorFacts } from "@quorate/contracts";
import { logCorrupt, snapshotCorrupt } from "@quorate/contracts/adapter-kit";
import { LogEngine } from "./log-engine.ts";
import type { LogAnswer, LogOperation } from "./log-protocol.ts";
import { translateError } from "./sqlite-errors.ts";
import { SnapshotEngine, type SnapshotOperation } from "./snapshot-engine.ts";

export type WorkerStart = {
  readonly engine: "log" | "snapshots";
  readonly directory: string;
  /** Path of the database, for errors. */
  readonly file: string;
  /** Maximum number of database pages, for tests of a full disk. */
  readonly maxPages?: number | undefined;
};

/** A request to the worker. The first is `load`, the last is `close`. */
export type WorkerRequest =
  | { readonly type: "load" }
  | { readonly type: "log"; readonly operations: readonly LogOperation[] }
  | { readonly type: "snapshots"; readonly operation: SnapshotOperation }
  | { readonly type: "close" };

export type WorkerAnswer = { readonly answer: unknown } | { readonly refusal: ErrorFacts };

// `WorkerLink` passes these values.
const start = workerData as WorkerStart;
const damaged = start.engine === "log" ? logCorrupt : snapshotCorrupt;
let engine: LogEngine | SnapshotEngine | undefined;

parentPort?.on("message", (request: WorkerRequest) => {
  const answer = answerTo(request);
  parentPort?.postMessage(answer, buffersOf(answer));
  if (request.type === "close") parentPort?.close();
});

function answerTo(request: WorkerRequest): WorkerAnswer {
  const { file } = start;
  try {
    return { answer: perform(request) };
  } catch (error) {
    const action = request.type === "load" ? "open" : "read or write";
    const context = {
      action,
      file,
      damaged: (found: string) => damaged({ file, expected: "a sound database", found }),
    };
    // An error loses its own fields on the way to another thread.
    const { code, message, hint, details, cause } = translateError(error, context);
    return { refusal: { code, message, hint, details, cause } };
  }
}

/** Returns the buffers to transfer. Each read has buffers of its own. */
function buffersOf(answer: WorkerAnswer): ArrayBuffer[] {
  const content = "answer" in answer ? answer.answer : undefined;
  if (content instanceof Uint8Array) return [content.buffer as ArrayBuffer];
  if (typeof content !== "object" || content === null || !("reads" in content)) return [];
  return (content as LogAnswer).reads.map(({ bytes }) => bytes.buffer as ArrayBuffer);
}

function perform(request: WorkerRequest): unknown {
  switch (request.type) {
    case "load":
      engine = start.engine === "log" ? new LogEngine(start) : new SnapshotEngine(start);
      return engine.load();
    case "log":
      return engine instanceof LogEngine ? engine.run(request.operations) : undefined;
    case "snapshots":
      return engine instanceof SnapshotEngine ? engine.run(request.operation) : undefined;
    case "close":
      return engine?.close();
  }
}
