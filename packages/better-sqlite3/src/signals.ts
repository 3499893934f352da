// Shuts the node down gracefully before a signal terminates the process. Otherwise every deploy
// would trigger an election, and the latest writes wouldn't reach the archive. Only the preload
// script enables this, since an application that imports the driver directly can install its own
// handler.
//
// Our listener replaces the signal's default action, so it's only installed while there are no
// other listeners. Libraries such as signal-exit count listeners, and would never terminate the
// process if they saw an extra one. If an application's handler calls `process.exit`,
// link/node-handle.ts stops the node.

import { constants } from "node:os";
import { isatty } from "node:tty";
import { stopNodes } from "./nodes.ts";
import { stopWorkerHost, watchForWorkerHost } from "./worker-host.ts";

/** Windows never delivers SIGTERM and can't raise SIGHUP, so we only handle SIGINT there. */
const SIGNALS: readonly NodeJS.Signals[] =
  process.platform === "win32" ? ["SIGINT"] : ["SIGTERM", "SIGINT", "SIGHUP"];

let state: "disabled" | "enabled" | "listening" = "disabled";

/**
 * Enables signal handling but doesn't install listeners yet, because this process may be npm, which
 * never loads the driver.
 */
export function enableSignals(): void {
  state = "enabled";
  watchForWorkerHost(listenForSignals);
}

/**
 * Installs the signal listeners. Call this after any blocking waits at startup, because a blocked
 * thread can't run them.
 */
export function listenForSignals(): void {
  if (state !== "enabled") return;
  state = "listening";
  updateListeners();
  process.on("newListener", onListenersChanged);
  process.on("removeListener", onListenersChanged);
  // Reinstall our listener on exit. A `once` handler leaves the signal with no listeners, so a
  // second signal would interrupt the final upload.
  process.prependListener("exit", updateListeners);
  process.prependOnceListener("beforeExit", receivePendingSignal);
  interceptKill();
}

function onSignal(signal: NodeJS.Signals, signalNumber?: number): void {
  // Ignore events from `process.emit("SIGINT")`, which have no signal number and wouldn't normally
  // terminate the process.
  if (signalNumber !== undefined && !hasOtherListener(signal)) stopAndRaise(signal);
}

function stopAndRaise(signal: NodeJS.Signals): never {
  // Keep listening during shutdown. A signal often arrives twice, from the terminal and from npm,
  // and the second one mustn't interrupt the upload.
  updateListeners();
  stopNodes();
  stopWorkerHost();
  // Leave raw mode ourselves, because Node.js only resets the terminal if the signal has never had
  // a listener.
  if (isatty(0) && process.stdin.isRaw) process.stdin.setRawMode(false);
  state = "disabled";
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
  // In a container, PID 1 survives the signal, so exit explicitly rather than keep running without
  // a database.
  process.removeAllListeners("exit");
  process.exit(128 + constants.signals[signal]);
}

function onListenersChanged(event: string | symbol): void {
  // Defer the update, because `newListener` fires before the listener is added. Also, code that has
  // just removed its listener may go on to count the remaining ones, or rely on the default action
  // while it blocks.
  if (SIGNALS.some((signal) => signal === event)) queueMicrotask(updateListeners);
}

function updateListeners(): void {
  for (const signal of SIGNALS) {
    if (hasOtherListener(signal)) process.off(signal, onSignal);
    else if (process.listenerCount(signal) === 0) process.on(signal, onSignal);
  }
}

function hasOtherListener(signal: NodeJS.Signals): boolean {
  return process.listeners(signal).some((listener) => listener !== onSignal);
}

/**
 * Runs the event loop once more before exiting. Otherwise a script would miss a late signal and
 * exit with code 0.
 */
function receivePendingSignal(): void {
  // Skip this if the application has `beforeExit` listeners, since they'd be called twice.
  if (process.listenerCount("beforeExit") === 0) setImmediate(() => {});
}

/**
 * Stops the node when the process signals itself. Many handlers remove themselves and re-raise the
 * signal, which terminates the process before the call returns. We patch `_kill` rather than
 * `process.kill` so that this also works for code that has already run `import { kill }`.
 */
function interceptKill(): void {
  const kill = Reflect.get(process, "_kill");
  Reflect.set(process, "_kill", (pid: number | string, signalNumber: number): unknown => {
    const signal = SIGNALS.find((name) => constants.signals[name] === signalNumber);
    if (state === "listening" && signal !== undefined && !hasOtherListener(signal)) {
      if (Number(pid) === process.pid) stopAndRaise(signal);
      // Make sure we're listening, since the target may be a process group that includes this
      // process.
      updateListeners();
    }
    return Reflect.apply(kill, process, [pid, signalNumber]);
  });
}
