// Runs the program of `quorate lock`, and stops the program before another owner can get the lock.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { constants } from "node:os";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { Lock } from "@quorate/locks";
import type { CliIo } from "../program/cli.ts";
import type { Guard } from "./guard.ts";
import { ownGroupGuard } from "./own-group.ts";
import { STOP_SHARE } from "./session.ts";
import type { SignalCatcher } from "./signals.ts";
import { terminalGuard } from "./terminal-group.ts";

type Holding = { readonly lock: Lock; readonly ttlMs: number; readonly signals: SignalCatcher };

/**
 * Resolves with the exit code as a shell reports it. If the lock is lost, stops the program and
 * rejects with `QUORATE_LOCK_LOST`.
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
  // The guard must close even if the run fails, and its error has priority.
  await Promise.allSettled([running]);
  const { wasSuspendedTooLong } = await guard.close();
  if (!wasSuspendedTooLong) return running;
  throw new QuorateError({
    code: "QUORATE_LOCK_LOST",
    message: `lock "${lock.name}": the program was killed, because it was suspended for too long`,
    hint: "A suspended command cannot renew its lock. Resume it within half of --ttl-ms.",
  });
}

async function runGuarded(
  io: CliIo,
  [file = "", ...args]: readonly string[],
  { lock, ttlMs, signals, guard }: Holding & { readonly guard: Guard },
): Promise<number> {
  // The guard of a terminal does not forward Ctrl-C, so the program would miss an earlier one.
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
  // Ignore further signals: the id of the program may soon belong to another process.
  signals.forwardTo(() => {}, []);
  clearTimeout(timer);
  lock.signal.removeEventListener("abort", stop);
  lock.signal.throwIfAborted();
  if (child.signalCode === null) return child.exitCode ?? 1;
  signals.onProgramKilled(child.signalCode);
  return 128 + constants.signals[child.signalCode];
}

/** Gives the program each inherited descriptor under its own number. */
function stdioOf(io: CliIo): (number | "ignore")[] {
  const descriptors = [0, 1, 2, ...(io.process?.descriptors ?? [])];
  const length = Math.max(...descriptors) + 1;
  return Array.from({ length }, (_, fd) => (descriptors.includes(fd) ? fd : "ignore"));
}

/** Prints why the program did not start, and returns the exit code that a shell would use. */
function cannotRun(io: CliIo, file: string, error: unknown): number {
  const code = file === "" ? "ENOENT" : codeOf(error);
  const hint =
    "Check its name, its permissions and PATH. " +
    "Write quorate lock NAME -- PROGRAM…, or for a shell quorate lock NAME -c 'COMMAND LINE'.";
  io.stderr(`error: cannot run "${file}": ${code}\n  ${hint}\n`);
  return code === "ENOENT" ? 127 : 126;
}
