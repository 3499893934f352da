// Lets the main thread stop a node that's hosted by one of the application's worker threads.
// Workers aren't notified of signals or process exit, so without this the latest writes wouldn't be
// uploaded.

import { BroadcastChannel } from "node:worker_threads";
import { incrementAndWake, newCounter } from "./link/channel.ts";

/** Counters that the host increments as it shuts down, and that the main thread waits on. */
type Host = { readonly stopping: Int32Array; readonly stopped: Int32Array };

const CHANNEL = "quorate.workerHost";
/**
 * If the worker was terminated, its host disappears without telling us, so don't wait long for a
 * reply.
 */
const RESPONSE_LIMIT_MS = 2000;
/**
 * The node has its own, shorter shutdown deadline. This is a backstop for a statement that never
 * finishes.
 */
export const STOP_LIMIT_MS = 60_000;

let host: Host | undefined;

/**
 * Tells the main thread how to stop this host. A worker's supervisor calls this when it becomes the
 * host.
 */
export function announceWorkerHost(stopped: Int32Array, stop: () => void): void {
  const stopping = newCounter();
  onBroadcast((message) => {
    if (message !== "stop") return;
    incrementAndWake(stopping);
    stop();
  });
  broadcast({ stopping, stopped });
}

/** Listens for workers to announce a host. Must be called on the main thread. */
export function watchForWorkerHost(onFound: () => void): void {
  onBroadcast((message) => {
    if (message === "stop") return;
    if (host === undefined) process.on("exit", stopWorkerHost);
    host = message;
    onFound();
  });
}

/** Stops the worker's host, if there is one, and blocks until it has shut down. */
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
