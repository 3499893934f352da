// Shuts the node down gracefully before a signal terminates the process. Otherwise every deploy
// would trigger an election, and the latest writes wouldn't reach the archive. Only the preload
// script enables this, since an application that imports the driver directly can install its own
// handler.
//
// We only replace the signal's default action, and do so without a listener that the application
// could see (signal-trap.ts). If it has its own handler and that calls `process.exit`,
// link/node-handle.ts stops the node.

import { constants } from "node:os";
import { isatty } from "node:tty";
import util from "node:util";
import { stopNodes } from "./nodes.ts";
import { restoreDefaultAction, trapSignal } from "./signal-trap.ts";
import { stopWorkerHost, watchForWorkerHost } from "./worker-host.ts";

/** Windows never delivers SIGTERM and can't raise SIGHUP, so we only handle SIGINT there. */
const SIGNALS: readonly NodeJS.Signals[] =
  process.platform === "win32" ? ["SIGINT"] : ["SIGTERM", "SIGINT", "SIGHUP"];

let state: "disabled" | "enabled" | "listening" = "disabled";

/**
 * Enables signal handling but doesn't trap any signals yet, because this process may be npm, which
 * never loads the driver.
 */
export function enableSignals(): void {
  state = "enabled";
  watchForWorkerHost(listenForSignals);
}

/**
 * Traps the signals. Call this after any blocking waits at startup, because a blocked thread can't
 * respond to them.
 */
export function listenForSignals(): void {
  if (state !== "enabled") return;
  state = "listening";
  trapSignals();
  process.on("removeListener", onListenerRemoved);
  // Trap the signals again on exit. Removing a `once` handler also removes the trap, so a second
  // signal would interrupt the final upload.
  process.prependListener("exit", trapSignals);
  process.prependOnceListener("beforeExit", receivePendingSignal);
  interceptKill();
}

function stopAndRaise(signal: NodeJS.Signals): never {
  // Keep listening during shutdown. A signal often arrives twice, from the terminal and from npm,
  // and the second one mustn't interrupt the upload.
  trapSignals();
  stopNodes();
  stopWorkerHost();
  // Leave raw mode ourselves, because Node.js only resets the terminal if the signal has never had
  // a listener.
  if (isatty(0) && process.stdin.isRaw) process.stdin.setRawMode(false);
  state = "disabled";
  restoreDefaultAction(signal);
  process.kill(process.pid, signal);
  // In a container, PID 1 survives the signal, so exit explicitly rather than keep running without
  // a database.
  process.removeAllListeners("exit");
  process.exit(util.convertProcessSignalToExitCode(signal));
}

function onListenerRemoved(event: string | symbol): void {
  // Defer this, because code that has just removed its listener may rely on the default action
  // while it blocks.
  if (SIGNALS.some((signal) => signal === event)) queueMicrotask(trapSignals);
}

function trapSignals(): void {
  for (const signal of SIGNALS) trapSignal(signal, () => stopAndRaise(signal));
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
    if (state === "listening" && signal !== undefined && process.listenerCount(signal) === 0) {
      if (Number(pid) === process.pid) stopAndRaise(signal);
      // Make sure we're listening, since the target may be a process group that includes this
      // process.
      trapSignals();
    }
    return Reflect.apply(kill, process, [pid, signalNumber]);
  });
}
