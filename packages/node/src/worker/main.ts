// The entry point of the worker thread. No other file imports it: thread.ts finds it by its name.

import { type Clock, systemClock } from "@quorate/contracts";
import { loadAdapters } from "./adapters.ts";
import { RaftHost } from "./raft-host.ts";
import { clockOriginMs, type WorkerData } from "./thread.ts";

const { parentPort, workerData } = process.getBuiltinModule("node:worker_threads");
const { adapters, originMs }: WorkerData = workerData;

// The worker's clock gets the origin of the application's thread, which compares the times in
// reports with its own clock.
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
