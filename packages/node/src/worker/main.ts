// The entry point of the worker thread. No other file imports it: thread.ts finds it by its name.

import { type Clock, systemClock } from "@quorate/contracts";
import { loadAdapters } from "./adapters.ts";
import { RaftHost } from "./raft-host.ts";
import { clockOriginMs, type WorkerData } from "./thread.ts";

const { parentPort, workerData } = process.getBuiltinModule("node:worker_threads");
const { adapters, originMs }: WorkerData = workerData;

// The application's thread compares the times in this worker's reports with its own clock. The two
// clocks may count from different origins, so the worker shifts its clock by the difference.
const shiftMs = clockOriginMs() - originMs;
const clock: Clock = {
  ...systemClock,
  now: () => systemClock.now() + shiftMs,
  schedule: (atMs, callback) => {
    // The extra microsecond keeps rounding from firing the timer just before `atMs`.
    return systemClock.schedule(atMs - shiftMs + 0.001, callback);
  },
};

void new RaftHost({
  port: {
    post: (batch) => parentPort?.postMessage(batch, []),
    listen: (onBatch) => void parentPort?.on("message", onBatch),
  },
  clock,
  loadAdapters: () => loadAdapters(adapters),
});
