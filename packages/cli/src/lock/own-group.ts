// The guard for a process without a terminal. The program of `quorate lock` gets a process group of
// its own, so that one signal reaches the program and all its children.

import { spawn } from "node:child_process";
import type { Guard } from "./guard.ts";
import { harmlessSignals, stoppingSignals } from "./signals.ts";

const hasGroups = process.platform !== "win32";

/**
 * The signals that are forwarded to the whole group. All other signals go only to the program: they
 * may be messages such as "reopen the log", and would kill children without a handler.
 */
const groupSignals: readonly NodeJS.Signals[] = ["SIGINT", "SIGQUIT", "SIGTERM", "SIGCONT"];

/**
 * A shell script that reads the id of the group, and kills the group when its input ends. The input
 * ends when this process dies, even by SIGKILL.
 */
const WATCHDOG = 'read group || exit; read end; kill -9 "-$group"';

export function ownGroupGuard(): Guard {
  const watchdog = spawn("/bin/sh", ["-c", WATCHDOG], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  // On a system without /bin/sh, the program runs without the watchdog.
  watchdog.on("error", () => {});
  watchdog.stdin.on("error", () => {});
  let program: number | undefined;
  const send = (signal: NodeJS.Signals, { toGroup }: { readonly toGroup: boolean }): void => {
    if (program === undefined) return;
    try {
      process.kill(toGroup && hasGroups ? -program : program, signal);
    } catch {
      // The program has ended.
    }
  };
  return {
    detached: hasGroups,
    // This process catches SIGTSTP and forwards it. If it stopped instead, it could not renew the
    // lock while the program continues.
    furtherSignals: [...stoppingSignals, ...harmlessSignals],
    watch(pid) {
      program = pid;
      watchdog.stdin.write(`${pid}\n`);
    },
    forward: (signal) => send(signal, { toGroup: groupSignals.includes(signal) }),
    signalAll: (signal) => send(signal, { toGroup: true }),
    async close() {
      if (hasGroups) send("SIGKILL", { toGroup: true });
      if (watchdog.pid !== undefined) watchdog.kill("SIGKILL");
      return { wasSuspendedTooLong: false };
    },
  };
}
