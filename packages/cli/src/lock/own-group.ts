// Without a terminal, the program of `quorate lock` gets a process group of its own. One signal
// then reaches all its children.

import { spawn } from "node:child_process";
import type { Guard } from "./run-locked.ts";
import { harmlessSignals, stoppingSignals } from "./signals.ts";

const hasGroups = process.platform !== "win32";

/**
 * These signals end the whole job. The others are messages to the program, such as "reopen the
 * log", and would kill its children.
 */
const forGroup: readonly NodeJS.Signals[] = ["SIGINT", "SIGQUIT", "SIGTERM", "SIGCONT"];

/** The input ends if this process is killed. */
const WATCHDOG = 'read group || exit; read end; kill -9 "-$group"';

export function ownGroupGuard(): Guard {
  const watchdog = spawn("/bin/sh", ["-c", WATCHDOG], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  // Without a shell there is no such protection.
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
    // SIGTSTP must not stop the renewals while the program runs.
    furtherSignals: [...stoppingSignals, ...harmlessSignals],
    watch(pid) {
      program = pid;
      watchdog.stdin.write(`${pid}\n`);
    },
    forward: (signal) => send(signal, { toGroup: forGroup.includes(signal) }),
    signalAll: (signal) => send(signal, { toGroup: true }),
    async close() {
      if (hasGroups) send("SIGKILL", { toGroup: true });
      if (watchdog.pid !== undefined) watchdog.kill("SIGKILL");
      return { wasSuspendedTooLong: false };
    },
  };
}
