// The worker thread's entry point. Nothing imports this file; thread.ts locates it by filename.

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
