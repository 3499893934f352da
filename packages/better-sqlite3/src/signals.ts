// Stops the node before a signal ends the program. Otherwise each deploy would cost an election,
// and the archive would lack the last writes. Only the preload enables this: a program that imports
// the driver can have a handler of its own.
//
// The listener stands in for the default action, so it is installed only while a signal has no
// other listener. Libraries such as signal-exit count the listeners, and would never end a process
// that has one more. If a handler calls `process.exit`, link/node-handle.ts stops the node.

import { constants } from "node:os";
import { isatty } from "node:tty";
import { stopNodes } from "./nodes.ts";
import { stopWorkerHost, watchForWorkerHost } from "./worker-host.ts";

/** Windows never delivers SIGTERM, and cannot raise SIGHUP. */
const SIGNALS: readonly NodeJS.Signals[] =
  process.platform === "win32" ? ["SIGINT"] : ["SIGTERM", "SIGINT", "SIGHUP"];

let state: "disabled" | "enabled" | "listening" = "disabled";

/** Does not listen yet, because this process may be npm, which never loads the driver. */
export function enableSignals(): void {
  state = "enabled";
  watchForWorkerHost(listenForSignals);
}

/** Call it after the waits of the start, because a blocked thread runs no listener. */
export function listenForSignals(): void {
  if (state !== "enabled") return;
  state = "listening";
  updateListeners();
  process.on("newListener", onListenersChanged);
  process.on("removeListener", onListenersChanged);
  // A handler of `once` has left no listener, so a second signal would interrupt the last upload.
  process.prependListener("exit", updateListeners);
  process.prependOnceListener("beforeExit", receivePendingSignal);
  interceptKill();
}

function onSignal(signal: NodeJS.Signals, signalNumber?: number): void {
  // A program's own `process.emit("SIGINT")` has no number, and no default action.
  if (signalNumber !== undefined && !hasOtherListener(signal)) stopAndRaise(signal);
}

function stopAndRaise(signal: NodeJS.Signals): never {
  // A signal often arrives twice, from a terminal and from npm. That must not interrupt the upload.
  updateListeners();
  stopNodes();
  stopWorkerHost();
  // Node restores the terminal only if the signal has never had a listener.
  if (isatty(0) && process.stdin.isRaw) process.stdin.setRawMode(false);
  state = "disabled";
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
  // PID 1 of a container survives that signal, and would continue without its database.
  process.removeAllListeners("exit");
  process.exit(128 + constants.signals[signal]);
}

function onListenersChanged(event: string | symbol): void {
  // Not at once: a new listener is added after this event, and a caller that has removed its
  // listener may count the others, or may need the default action while it blocks.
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

/** Without another turn of the event loop, a script would miss a late signal, and exit with 0. */
function receivePendingSignal(): void {
  // That turn would call the program's own listeners twice.
  if (process.listenerCount("beforeExit") === 0) setImmediate(() => {});
}

/**
 * Many handlers remove themselves and raise their signal again, which ends the process within that
 * call. `process.kill` calls `_kill`, so this also covers an earlier `import { kill }`.
 */
function interceptKill(): void {
  const kill = Reflect.get(process, "_kill");
  Reflect.set(process, "_kill", (pid: number | string, signalNumber: number): unknown => {
    const signal = SIGNALS.find((name) => constants.signals[name] === signalNumber);
    if (state === "listening" && signal !== undefined && !hasOtherListener(signal)) {
      if (Number(pid) === process.pid) stopAndRaise(signal);
      // The target may be a process group that includes this process.
      updateListeners();
    }
    return Reflect.apply(kill, process, [pid, signalNumber]);
  });
}
