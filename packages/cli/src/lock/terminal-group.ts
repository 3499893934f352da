// The guard for a process with a terminal. The program of `quorate lock` stays in the process group
// of its caller. Node can create a group only together with a new session, in which /dev/tty,
// Ctrl-Z and `fg` would not work.
//
// A helper shell in the same group has two tasks:
// - It notices the signals that go to the whole group, such as Ctrl-C. The program has already
//   received these signals, so the shell does not forward them.
// - It kills the program if this process is killed, or is suspended until the lock is at risk.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { QuorateError } from "@quorate/contracts";
import type { Guard } from "./guard.ts";
import { endingSignals } from "./signals.ts";

/**
 * The script of the helper shell. Its arguments are the token, the longest suspension in seconds,
 * and the numbers of the forwarded signals.
 *
 * It reads one command from each line of its input: `program PID`, `forward SIGNAL` or
 * `all SIGNAL`. When the input ends, it kills the program and its children.
 */
const SCRIPT = String.raw`
token=$1 suspension=$2; shift 2
family() {
  echo "$1"
  for child in $(cat /proc/"$1"/task/*/children || pgrep -P "$1"); do family "$child"; done
}
group_of() { read -r stat < "/proc/$1/stat" && set -- ${"$"}{stat##*) } && echo "$3"; }
# A process whose parent has ended is recognized by its group and its token.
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
 * Starts the helper shell. Resolves when the shell has installed its signal handlers. Rejects if
 * the shell ends before that, because nothing could stop the program when the lock is lost.
 */
export async function terminalGuard(lock: { token: number; ttlMs: number }): Promise<Guard> {
  // A lock is renewed after a quarter of its time to live. So after a suspension of half that time,
  // the lock is still held.
  const suspensionSeconds = lock.ttlMs / 2000;
  const numbers = endingSignals.map((signal) => constants.signals[signal]);
  const args = [lock.token, suspensionSeconds, ...numbers].map(String);
  const shell = spawn("/bin/sh", ["-c", SCRIPT, "quorate-lock", ...args], {
    stdio: ["pipe", "pipe", "ignore"],
    // The caller's PATH may lack the tools of the script.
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
      message: "the program was not started, because the shell that guards it has ended",
      hint: "Check that /bin/sh works, and run the command again.",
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
      // Clear the id of the program before the input ends. The program has exited, so its id may
      // soon belong to another process.
      shell.stdin.end("program\n");
      await closed;
      return { wasSuspendedTooLong: output.includes("suspended") };
    },
  };
}
