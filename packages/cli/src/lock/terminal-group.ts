// The guard that `quorate lock` uses when there's a controlling terminal. The program stays in the
// caller's process group, because Node.js can only create a new group by starting a new session,
// which would break /dev/tty, Ctrl-Z and `fg`.
//
// A helper shell runs in the same group and does two things:
// - It detects signals sent to the whole group, such as Ctrl-C. It doesn't forward those, because
//   the program has already received them.
// - It kills the program if this process dies, or stays suspended for so long that the lock could
//   expire.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { QuorateError } from "@quorate/contracts";
import type { Guard } from "./guard.ts";
import { terminatingSignals } from "./signals.ts";

/**
 * The helper shell's script. Its arguments are the lock token, the maximum suspension time in
 * seconds, and the numbers of the signals to forward.
 *
 * The script reads one command per line from stdin: `program PID`, `forward SIGNAL` or `all
 * SIGNAL`. On EOF, it kills the program and its children.
 */
const SCRIPT = String.raw`
token=$1 suspension=$2; shift 2
family() {
  echo "$1"
  for child in $(cat /proc/"$1"/task/*/children || pgrep -P "$1"); do family "$child"; done
}
group_of() { read -r stat < "/proc/$1/stat" && set -- ${"$"}{stat##*) } && echo "$3"; }
# Find orphaned descendants by their process group and the lock token in their environment.
orphans() {
  for pid in $(grep -lzx "QUORATE_LOCK_TOKEN=$token" /proc/[0-9]*/environ | cut -d/ -f3); do
    [ "$(group_of "$pid")" = "$(group_of $$)" ] && echo "$pid"
  done
}
signal_all() { kill "-$1" $({ [ "$program" ] && family "$program"; orphans; } | sort -u); }
on_suspend() {
  [ "$timer" ] && return
  (trap '' TSTP TTIN TTOU; sleep "$suspension" >&- && echo suspended && signal_all KILL) &
  timer=$!
}
on_resume() { [ "$timer" ] && kill -KILL $(family "$timer"); timer=; }

program= timer=
for number; do trap "trapped=1 seen_$number=1" "$number"; done
trap 'trapped=1; on_suspend' TSTP TTIN TTOU
trap 'trapped=1; on_resume' CONT
echo ready
while :; do
  trapped=
  read -r verb value || { [ "$trapped" ] && continue; break; }
  case $verb in
    program) program=$value ;;
    forward) eval "seen=\$seen_$value seen_$value="; [ "$seen" ] || kill "-$value" "$program" ;;
    all) signal_all "$value" ;;
  esac
done
on_resume
signal_all KILL
`;

/**
 * Starts the helper shell and resolves once it has installed its signal handlers. Rejects if the
 * shell exits first, because we'd have no way to stop the program if the lock were lost.
 */
export async function terminalGuard(lock: { token: number; ttlMs: number }): Promise<Guard> {
  // The lock is renewed every quarter of its TTL, so it's still held after a suspension of half the
  // TTL.
  const suspensionSeconds = lock.ttlMs / 2000;
  const numbers = terminatingSignals.map((signal) => constants.signals[signal]);
  const args = [lock.token, suspensionSeconds, ...numbers].map(String);
  const shell = spawn("/bin/sh", ["-c", SCRIPT, "quorate-lock", ...args], {
    stdio: ["pipe", "pipe", "ignore"],
    // The caller's PATH might not include the tools that the script needs.
    env: { PATH: `/usr/bin:/bin:${process.env["PATH"]}` },
  });
  shell.stdin.on("error", () => {});
  let output = "";
  shell.stdout.on("data", (chunk) => {
    output += String(chunk);
  });
  const closed = once(shell, "close");
  await Promise.race([once(shell.stdout, "data"), closed]);
  if (output === "") {
    throw new QuorateError({
      code: "QUORATE_RUNTIME_UNSUPPORTED",
      message:
        "the program wasn't started because the helper shell that supervises it exited " +
        "unexpectedly",
      hint: "Check that /bin/sh works, then run the command again.",
    });
  }
  const send = (line: string): void => {
    shell.stdin.write(`${line}\n`);
  };
  return {
    detached: false,
    furtherSignals: [],
    watch: (pid) => send(`program ${pid}`),
    forward: (signal) => send(`forward ${constants.signals[signal]}`),
    signalAll: (signal) => send(`all ${constants.signals[signal]}`),
    async close() {
      // Clear the program's PID before closing stdin so that the shell doesn't try to kill it. The
      // program has exited, and another process could reuse its PID.
      shell.stdin.end("program\n");
      await closed;
      return { wasSuspendedTooLong: output.includes("suspended") };
    },
  };
}
