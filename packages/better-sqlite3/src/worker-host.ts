// Lets the main thread stop a node whose host belongs to a worker thread of the program. A worker
// receives neither signals nor the exit of its process, so the last writes would not be uploaded.

import { BroadcastChannel } from "node:worker_threads";
import { incrementAndWake, newCounter } from "./link/channel.ts";

/** Counters that the host increments, and on which the main thread waits. */
type Host = { readonly stopping: Int32Array; readonly stopped: Int32Array };

const CHANNEL = "quorate.workerHost";
/** The host of a terminated worker has vanished without a message. */
const RESPONSE_LIMIT_MS = 2000;
/** The node has a shorter deadline of its own. This one is for a statement that never ends. */
export const STOP_LIMIT_MS = 60_000;

let host: Host | undefined;

/** Call it in the supervisor of a worker, when it has become the host. */
export function announceWorkerHost(stopped: Int32Array, stop: () => void): void {
  const stopping = newCounter();
  onBroadcast((message) => {
    if (message !== "stop") return;
    incrementAndWake(stopping);
    stop();
  });
  broadcast({ stopping, stopped });
}

/** Call it in the main thread. */
export function watchForWorkerHost(onFound: () => void): void {
  onBroadcast((message) => {
    if (message === "stop") return;
    if (host === undefined) process.on("exit", stopWorkerHost);
    host = message;
    onFound();
  });
}

/** Blocks until that host has stopped, if there is one. */
export function stopWorkerHost(): void {
  if (host === undefined || Atomics.load(host.stopped, 0) > 0) return;
  broadcast("stop");
  if (Atomics.wait(host.stopping, 0, 0, RESPONSE_LIMIT_MS) === "timed-out") return;
  Atomics.wait(host.stopped, 0, 0, STOP_LIMIT_MS);
}

function onBroadcast(listener: (message: Host | "stop") => void): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener("message", ({ data }) => listener(data));
  channel.unref();
}

function broadcast(message: Host | "stop"): void {
  const channel = new BroadcastChannel(CHANNEL);
  // oxlint-disable-next-line unicorn/require-post-message-target-origin
  channel.postMessage(message);
  channel.close();
}
