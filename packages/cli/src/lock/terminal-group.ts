// In a terminal, the program of `quorate lock` stays in the process group of its caller. Node can
// create a group only with a new session, in which /dev/tty, Ctrl-Z and `fg` would not work.
//
// A shell in the same group does what this process cannot:
// - It receives the signals that go to the whole group, such as Ctrl-C. The program has received
//   those too, and must not get them twice.
// - It kills the program if this process is killed, or is suspended until the lock is at risk.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import type { Guard } from "./run-locked.ts";
import { endingSignals } from "./signals.ts";

/** Arguments: the token, the longest suspension in seconds, the numbers of forwarded signals. */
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

/** Resolves when the shell handles its signals. */
export async function terminalGuard(lock: { token: number; ttlMs: number }): Promise<Guard> {
  // A lock is renewed after a quarter of its time to live, so half of that time remains safe.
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
  const send = (line: string): void => void shell.stdin.write(`${line}\n`);
  return {
    detached: false,
    furtherSignals: [],
    watch: (pid) => send(`program ${pid}`),
    forward: (signal) => send(`forward ${constants.signals[signal]}`),
    signalAll: (signal) => send(`all ${constants.signals[signal]}`),
    async close() {
      // The id of the program is free, and may soon belong to another process.
      shell.stdin.end("program\n");
      await closed;
      return { wasSuspendedTooLong: output.includes("suspended") };
    },
  };
}
