// The entry point of the worker thread. No other file imports it: thread.ts finds it by its name.

import { loadAdapters } from "./adapters.ts";
import { RaftHost } from "./raft-host.ts";
import type { WorkerData } from "./thread.ts";
import { clockWithOrigin } from "./thread-clock.ts";

const { parentPort, workerData } = process.getBuiltinModule("node:worker_threads");
const { adapters, originMs }: WorkerData = workerData;

void new RaftHost({
  port: {
    post: (batch) => parentPort?.postMessage(batch, []),
    listen: (onBatch) => void parentPort?.on("message", onBatch),
  },
  clock: clockWithOrigin(originMs),
  loadAdapters: () => loadAdapters(adapters),
});
