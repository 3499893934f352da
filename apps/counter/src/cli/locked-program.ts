// Runs the program of `quorate lock` in a process group of its own, so that its children stop with it when the lock ends.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { codeOf } from "@quorate/contracts";
import type { Lock } from "@quorate/locks";
import type { CliIo } from "./io.ts";

const hasGroups = process.platform !== "win32";
/** SIGTSTP must not stop the renewals while the program runs. */
const forwarded = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGTSTP"] as const;

/** Resolves with the exit code as a shell reports it. If the lock is lost, stops the program and rejects with `QUORATE_LOCK_LOST`. */
export async function runLocked(
  io: CliIo,
  [file = "", ...args]: readonly string[],
  { lock, graceMs }: { readonly lock: Lock; readonly graceMs: number },
): Promise<number> {
  lock.signal.throwIfAborted();
  const env = { ...io.env, QUORATE_LOCK_TOKEN: String(lock.token) };
  let child: ChildProcess;
  try {
    child = spawn(file, args, { env, stdio: "inherit", detached: hasGroups });
  } catch (error) {
    return cannotRun(io, file, error);
  }
  const { pid } = child;
  if (pid === undefined) return cannotRun(io, file, (await once(child, "error"))[0]);
  const send = (signal: NodeJS.Signals): void => {
    try {
      process.kill(hasGroups ? -pid : pid, signal);
    } catch {
      // The group has ended.
    }
  };
  let timer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    send("SIGTERM");
    timer = setTimeout(send, graceMs, "SIGKILL");
  };
  lock.signal.addEventListener("abort", stop);
  for (const signal of forwarded) process.on(signal, send);
  // Its input ends if this process is killed. Without a shell there is no such protection.
  const watchdog = spawn("/bin/sh", ["-c", `read line; kill -9 -${pid}`], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
  });
  watchdog.on("error", () => {});
  await once(child, "exit");
  // Its children must not continue without the lock.
  if (hasGroups) send("SIGKILL");
  if (watchdog.pid !== undefined) watchdog.kill("SIGKILL");
  clearTimeout(timer);
  lock.signal.removeEventListener("abort", stop);
  for (const signal of forwarded) process.off(signal, send);
  lock.signal.throwIfAborted();
  return child.exitCode ?? 128 + constants.signals[child.signalCode ?? "SIGKILL"];
}

function cannotRun(io: CliIo, file: string, error: unknown): number {
  const code = file === "" ? "ENOENT" : codeOf(error);
  io.stderr(`error: cannot run "${file}": ${code}\n  Check its name, its permissions and PATH.\n`);
  return code === "ENOENT" ? 127 : 126;
}
