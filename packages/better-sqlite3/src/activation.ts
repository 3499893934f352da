// The program's side of `QUORATE_STANDBY`, whose rules are in node-thread/standby.ts. The program
// waits until its node is active, and exits when that node ends. Another program may write from
// then on, so the caches of this one must not survive.

import { getEnvironmentData, isMainThread, setEnvironmentData } from "node:worker_threads";
import { errorOf } from "./errors.ts";
import type { Link } from "./link/link.ts";
import { print } from "./print.ts";
import type { Activation } from "./protocol.ts";
import { processSettings } from "./variables.ts";

/** `EX_TEMPFAIL` of sysexits.h: the process may be started again. */
const EXIT_CODE = 75;
const POLL_MS = 100;
/** Worker threads inherit this flag. */
const IS_ACTIVE = "quorate.isActive";
const WAITING_NOTICE =
  "quorate: this process waits until its node is active. " +
  "To run a command beside a standby at once, give it QUORATE_STANDBY=false";

const noLongerActive = {
  code: "QUORATE_LOCK_LOST",
  message: `this program is no longer the active one, and exits with ${EXIT_CODE}`,
  hint: "let a process manager start it again, as a standby",
  outcome: "none",
} as const;

/** Blocks until the node is active, or has no peers. `currentLink` changes with each takeover. */
export function waitUntilActive(currentLink: () => Link): void {
  const canExit = isMainThread || getEnvironmentData(IS_ACTIVE) === true;
  const restoreHandlers = removeSignalHandlers();
  try {
    for (;;) {
      const link = currentLink();
      const reply = link.call({ type: "waitUntilActive", settings: processSettings(), canExit });
      if (reply.type === "disconnect" && reply.isTakeover) continue;
      if (reply.failure !== undefined) throw errorOf(reply.failure);
      const state = "value" in reply ? (reply.value as Activation) : undefined;
      if (state === "active") exitWith(link);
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
  // A program that retries its statement in a loop would never let the timer run.
  link.final = { failure: noLongerActive, onLateCall: exitIfEnded };
  setInterval(exitIfEnded, POLL_MS).unref();
  // This also covers a program that ends by itself, because a statement has thrown.
  process.prependListener("exit", () => {
    isExiting = true;
    if (!link.hasEnded() || !isMainThread) return;
    print(`quorate: ${noLongerActive.message}`);
    process.exitCode = EXIT_CODE;
  });
}

/** A blocked thread runs no handler, so a standby with one could not be stopped. */
function removeSignalHandlers(): () => void {
  const emitter: NodeJS.EventEmitter = process;
  const names = ["SIGTERM", "SIGINT", "SIGHUP"];
  const saved = names.map((name) => [name, emitter.rawListeners(name)] as const);
  for (const name of names) emitter.removeAllListeners(name);
  return () => {
    for (const [name, handlers] of saved) {
      for (const handler of handlers) emitter.on(name, handler);
    }
  };
}
