// The guard that `quorate lock` uses when there's no controlling terminal. The program runs in its
// own process group, so a single signal reaches both the program and all its children.

import { spawn } from "node:child_process";
import type { Guard } from "./guard.ts";
import { harmlessSignals, stoppingSignals } from "./signals.ts";

const hasGroups = process.platform !== "win32";

/**
 * Signals that are forwarded to the whole process group. Other signals only go to the program
 * itself, because they may mean something like "reopen your log file" and would kill any child that
 * doesn't handle them.
 */
const groupSignals: readonly NodeJS.Signals[] = ["SIGINT", "SIGQUIT", "SIGTERM", "SIGCONT"];

/**
 * A shell script that reads a process group ID from stdin and kills that group on EOF. The pipe
 * closes whenever this process dies, so it works even after a SIGKILL.
 */
const WATCHDOG = 'read group || exit; read end; kill -9 "-$group"';

export function ownGroupGuard(): Guard {
  const watchdog = spawn("/bin/sh", ["-c", WATCHDOG], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  // If the system doesn't have /bin/sh, run the program without a watchdog.
  watchdog.on("error", () => {});
  watchdog.stdin.on("error", () => {});
  let program: number | undefined;
  const send = (signal: NodeJS.Signals, { toGroup }: { readonly toGroup: boolean }): void => {
    if (program === undefined) return;
    try {
      process.kill(toGroup && hasGroups ? -program : program, signal);
    } catch {
      // The program has already exited.
    }
  };
  return {
    detached: hasGroups,
    // Catch and forward SIGTSTP instead of letting it suspend this process. Otherwise the program
    // would keep running with nothing to renew its lock.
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
