// Implements the application's side of `QUORATE_STANDBY` (see node-thread/standby.ts for the
// rules). The application blocks until its node is active, and exits when that node stops. It has
// to exit because another instance may start writing at that point, which would make this one's
// caches stale. If it hangs instead, its supervisor kills it (see hangs/hang-watch.ts).

import { getEnvironmentData, isMainThread, setEnvironmentData } from "node:worker_threads";
import { errorOf } from "./errors.ts";
import type { Link } from "./link/link.ts";
import type { NodeHandle } from "./link/node-handle.ts";
import { print } from "./print.ts";
import type { Activation } from "./protocol.ts";
import { restoreDefaultAction } from "./signal-trap.ts";
import { hangLimitMs, processSettings } from "./variables.ts";

/** `EX_TEMPFAIL` from sysexits.h, which signals that the process can be restarted. */
const EXIT_CODE = 75;
const POLL_MS = 100;
/** The environment data key that tells worker threads that their parent thread is active. */
const IS_ACTIVE = "quorate.isActive";
const WAITING_NOTICE =
  "quorate: waiting for this node to become active. To run a one-off command on a standby " +
  "without waiting, set QUORATE_STANDBY=false";

const noLongerActive = {
  code: "QUORATE_LOCK_LOST",
  message: `this application instance is no longer active; exiting with code ${EXIT_CODE}`,
  hint: "use a process manager to restart it as a standby",
  outcome: "none",
} as const;

/** Blocks until the node is active. A node without peers doesn't have to wait. */
export function waitUntilActive(node: NodeHandle): void {
  const limitMs = hangLimitMs();
  const { pid } = process;
  const canExit = isMainThread || getEnvironmentData(IS_ACTIVE) === true;
  const restoreHandlers = removeSignalHandlers();
  try {
    for (;;) {
      // Get the link again on each iteration, because a takeover replaces it.
      const { link } = node;
      const reply = link.call({
        type: "waitUntilActive",
        settings: processSettings(),
        canExit,
        pid,
      });
      if (reply.type === "disconnect" && reply.isTakeover) continue;
      if (reply.failure !== undefined) throw errorOf(reply.failure);
      const state = "value" in reply ? (reply.value as Activation) : undefined;
      if (state === "active") {
        exitWith(link);
        node.watchApplication(limitMs);
      }
      if (state !== "standby") return;
      print(WAITING_NOTICE);
    }
  } finally {
    restoreHandlers();
  }
}

function exitWith(link: Link): void {
  let isExiting = false;
  const exitIfEnded = (): void => {
    if (link.hasEnded() && !isExiting) process.exit(EXIT_CODE);
  };
  setEnvironmentData(IS_ACTIVE, true);
  // Check on every late call as well as on a timer, because an application that retries a statement
  // in a tight loop would never let the timer fire.
  link.final = { failure: noLongerActive, onLateCall: exitIfEnded };
  setInterval(exitIfEnded, POLL_MS).unref();
  // Set the exit code here too, in case the application exits on its own after a statement throws.
  process.prependListener("exit", () => {
    isExiting = true;
    if (!link.hasEnded() || !isMainThread) return;
    print(`quorate: ${noLongerActive.message}`);
    process.exitCode = EXIT_CODE;
  });
}

/**
 * Removes the signal handlers and returns a function that restores them. A blocked thread can't run
 * handlers, so leaving them installed would stop signals from terminating a standby.
 */
function removeSignalHandlers(): () => void {
  const emitter: NodeJS.EventEmitter = process;
  const names = ["SIGTERM", "SIGINT", "SIGHUP"] as const;
  const saved = names.map((name) => [name, emitter.rawListeners(name)] as const);
  for (const name of names) restoreDefaultAction(name);
  return () => {
    for (const [name, handlers] of saved) {
      for (const handler of handlers) emitter.on(name, handler);
    }
  };
}
