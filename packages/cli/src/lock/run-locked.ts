// Runs the program for `quorate lock`. If the lock is lost, the program is stopped before another
// owner can acquire it.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import util from "node:util";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { Lock } from "@quorate/locks";
import type { CliIo } from "../program/cli.ts";
import { linesText } from "../program/terminal.ts";
import type { Guard } from "./guard.ts";
import { ownGroupGuard } from "./own-group.ts";
import { STOP_SHARE } from "./session.ts";
import type { SignalCatcher } from "./signals.ts";
import { terminalGuard } from "./terminal-group.ts";

type Holding = { readonly lock: Lock; readonly ttlMs: number; readonly signals: SignalCatcher };

/**
 * Runs the program and resolves with its exit code, following shell conventions. If the lock is
 * lost, stops the program and rejects with `QUORATE_LOCK_LOST`.
 */
export async function runLocked(
  io: CliIo,
  argv: readonly string[],
  holding: Holding,
): Promise<number> {
  const { lock, ttlMs } = holding;
  const hasTerminal = io.process?.hasTerminal() === true;
  const guard = hasTerminal ? await terminalGuard({ token: lock.token, ttlMs }) : ownGroupGuard();
  const running = runGuarded(io, argv, { ...holding, guard });
  // Close the guard even if the run fails. An error from the guard takes precedence over the run's
  // result.
  await Promise.allSettled([running]);
  const { wasSuspendedTooLong } = await guard.close();
  if (!wasSuspendedTooLong) return running;
  throw new QuorateError({
    code: "QUORATE_LOCK_LOST",
    message: `lock "${lock.name}": the program was killed because it was suspended for too long`,
    hint:
      "A suspended command can't renew its lock, so it must be " +
      "resumed within half of `--ttl-ms`.",
  });
}

async function runGuarded(
  io: CliIo,
  [file = "", ...args]: readonly string[],
  { lock, ttlMs, signals, guard }: Holding & { readonly guard: Guard },
): Promise<number> {
  // Check for a pending Ctrl-C before spawning. The terminal guard doesn't forward it, so the
  // program would never see one that arrived before it started.
  await signals.throwIfInterrupted();
  lock.signal.throwIfAborted();
  const env = { ...io.env, QUORATE_LOCK_TOKEN: String(lock.token) };
  let child: ChildProcess;
  try {
    child = spawn(file, args, { env, stdio: stdioOf(io), detached: guard.detached });
  } catch (error) {
    return cannotRun(io, file, error);
  }
  if (child.pid === undefined) {
    const [error] = await once(child, "error");
    return cannotRun(io, file, error);
  }
  guard.watch(child.pid);
  io.process?.closeDescriptors();
  signals.forwardTo((signal) => guard.forward(signal), guard.furtherSignals);
  let timer: NodeJS.Timeout | undefined;
  const stop = (): void => {
    guard.signalAll("SIGTERM");
    timer = setTimeout(() => guard.signalAll("SIGKILL"), STOP_SHARE * ttlMs);
  };
  lock.signal.addEventListener("abort", stop);
  await once(child, "exit");
  // Stop forwarding signals, because the program's PID could now be reused by another process.
  signals.forwardTo(() => {}, []);
  clearTimeout(timer);
  lock.signal.removeEventListener("abort", stop);
  lock.signal.throwIfAborted();
  if (child.signalCode === null) return child.exitCode ?? 1;
  signals.onProgramKilled(child.signalCode);
  return util.convertProcessSignalToExitCode(child.signalCode);
}

/**
 * Builds a `stdio` array that passes each inherited descriptor to the program under the same
 * number.
 */
function stdioOf(io: CliIo): (number | "ignore")[] {
  const descriptors = [0, 1, 2, ...(io.process?.descriptors ?? [])];
  const length = Math.max(...descriptors) + 1;
  return Array.from({ length }, (_, fd) => (descriptors.includes(fd) ? fd : "ignore"));
}

/** Prints why the program couldn't be started, and returns the exit code that a shell would use. */
function cannotRun(io: CliIo, file: string, error: unknown): number {
  const code = file === "" ? "ENOENT" : codeOf(error);
  const hint =
    "Check the program's name and permissions, and your PATH. Use `quorate lock NAME -- " +
    "PROGRAM…`, or `quorate lock NAME -c 'COMMAND LINE'` to run a shell command.";
  io.stderr(linesText([`error: cannot run "${file}": ${code}`, `  ${hint}`]));
  return code === "ENOENT" ? 127 : 126;
}
