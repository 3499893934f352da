// The program's side of `QUORATE_STANDBY`, whose rules are in node-thread/standby.ts. The program
// waits until its node is active, and exits when that node ends. Another program may write from
// then on, so the caches of this one must not survive.

import { BroadcastChannel, isMainThread } from "node:worker_threads";
import { errorOf } from "./errors.ts";
import type { Link } from "./link/link.ts";
import { print } from "./print.ts";
import { processSettings } from "./variables.ts";

/** `EX_TEMPFAIL` of sysexits.h: the process may be started again. */
const EXIT_CODE = 75;
const POLL_MS = 100;
const CHANNEL = "quorate.noLongerActive";

const noLongerActive = {
  code: "QUORATE_LOCK_LOST",
  message: `this program is no longer the active one, and exits with ${EXIT_CODE}`,
  hint: "let a process manager start it again, as a standby",
  outcome: "none",
} as const;

/** Blocks until the node is active, or has no peers. `currentLink` changes with each takeover. */
export function waitUntilActive(currentLink: () => Link): void {
  const restoreHandlers = removeSignalHandlers();
  try {
    for (;;) {
      const link = currentLink();
      const reply = link.call({ type: "waitUntilActive", settings: processSettings() });
      if (reply.type === "disconnect" && reply.isTakeover) continue;
      if (reply.failure !== undefined) throw errorOf(reply.failure);
      if (reply.type === "response" && reply.value === "active") exitWith(link);
      return;
    }
  } finally {
    restoreHandlers();
  }
}

/** Call it in the main thread. In a worker of the program, `process.exit` ends only that worker. */
export function exitWithWorkers(): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener("message", () => process.exit(EXIT_CODE));
  channel.unref();
}

function exitWith(link: Link): void {
  link.finalFailure = noLongerActive;
  setInterval(() => link.hasEnded() && process.exit(EXIT_CODE), POLL_MS).unref();
  // This also covers a program that ends by itself, because a statement has thrown.
  process.prependListener("exit", () => {
    if (!link.hasEnded()) return;
    print(`quorate: ${noLongerActive.message}`);
    process.exitCode = EXIT_CODE;
    // oxlint-disable-next-line unicorn/require-post-message-target-origin
    if (!isMainThread) new BroadcastChannel(CHANNEL).postMessage(undefined);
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
