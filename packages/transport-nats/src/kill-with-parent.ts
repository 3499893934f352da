// Ends child processes with this process, also after SIGKILL: the system then closes a pipe, and a small shell that reads
// from it kills the child.

import { type ChildProcess, spawn } from "node:child_process";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";

/** A line calls the guard off; the end of its input without one means that the parent is gone. */
const guardScript = 'read -r line || kill -KILL "$1"';

const living = new Set<ChildProcess>();
// An orderly end takes the children along at once, and also where there is no shell.
process.on("exit", () => {
  for (const child of living) child.kill("SIGKILL");
});

/** Lets a child that was just started be killed when this process ends, however that happens. */
export function killWithParent(child: ChildProcess): void {
  checkArgument(shape.port("a child process", "kill"), "child", child);
  if (child.pid === undefined) return;
  living.add(child);
  // In a session of its own: a Ctrl-C at the terminal is not for the guard.
  const guard = spawn("sh", ["-c", guardScript, "guard", String(child.pid)], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  guard.once("error", () => {});
  guard.stdin.on("error", () => {});
  child.once("exit", () => {
    living.delete(child);
    // From now on another process may get the number.
    guard.stdin.end("\n");
  });
}
