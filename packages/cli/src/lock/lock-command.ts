// `quorate lock NAME -- COMMAND…` waits for a lock, runs a program and then releases the lock. It
// works like flock(1), but across multiple hosts. See docs/locks/shell-lock.md for the differences.

import { once } from "node:events";
import util from "node:util";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { Lock, Locks } from "@quorate/locks";
import { type Cli, UsageError } from "../program/cli.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { checkVariableBytes } from "../program/bytes.ts";
import { addLockOptions, type LockFlags, waitMsOf } from "./flags.ts";
import { runLocked } from "./run-locked.ts";
import { openLocks } from "./session.ts";
import { SignalCatcher } from "./signals.ts";

type Request = LockFlags & { readonly name: string; readonly argv: readonly string[] };

// `--wait` also sets the timeout for finding a leader, clamped to this range. The minimum allows
// enough time for a failover.
const MIN_TIMEOUT_MS = 2000;
const MAX_TIMEOUT_MS = 10_000;

export function addLockCommand(cli: Cli): void {
  addLockOptions(cli.program.command("lock <name> [command...]"))
    .usage("[options] <name> -- <command...>")
    .description("run a program while holding a lock, and stop it if the lock is lost")
    .action(async (name: string, words: string[], flags: LockFlags) => {
      const argv = programOf(cli, words, flags);
      checkVariableBytes(cli.io.env);
      using signals = new SignalCatcher();
      try {
        await lockAndRun(cli, { ...flags, name, argv }, signals);
      } catch (error) {
        // If a fatal signal arrived, the error is just a side effect of the interruption, so ignore
        // it.
        if (signals.fatal === undefined) throw error;
      }
      if (signals.fatal === undefined) return;
      cli.exitCode = util.convertProcessSignalToExitCode(signals.fatal);
      cli.io.process?.endBy(signals.fatal);
    });
}

/** Returns the program to run, followed by its arguments. */
function programOf(cli: Cli, words: readonly string[], { command }: LockFlags): readonly string[] {
  if (command === undefined && words.length > 0) return words;
  if (command !== undefined && words.length === 0) {
    return [cli.io.env["SHELL"] || "/bin/sh", "-c", command];
  }
  throw new UsageError(
    command === undefined ? "no program was specified" : "`-c` takes exactly one argument",
    "Use `quorate lock NAME -- COMMAND…` or `quorate lock NAME -c 'COMMAND LINE'`. You can't " +
      "lock a file descriptor, because a running process has to renew the lock. To see which " +
      "locks are held, run `quorate locks list`.",
  );
}

async function lockAndRun(cli: Cli, request: Request, signals: SignalCatcher): Promise<void> {
  const { name, argv, ttlMs, conflictExitCode } = request;
  const waitMs = waitMsOf(request);
  const deadlineMs = performance.now() + waitMs;
  if (typeof request.wait === "number") {
    const defaultMs = Math.min(Math.max(waitMs, MIN_TIMEOUT_MS), MAX_TIMEOUT_MS);
    cli.program.setOptionValue("timeoutMs", cli.timeoutMs(defaultMs));
  }
  const { interrupted } = signals;
  await using session = await Promise.race([openLocks(cli, request), rejectionOf(interrupted)]);
  const options = { name, ttlMs, deadlineMs, signal: interrupted };
  const lock = await cli.change(async () => {
    const acquired = await acquire(cli, session.locks, options);
    if (acquired === undefined && conflictExitCode === undefined) throw heldError(name, waitMs);
    return acquired;
  });
  if (lock === undefined) {
    cli.exitCode = conflictExitCode ?? exitCodes.preconditionFailed;
    return;
  }
  cli.hasHeldLock = true;
  try {
    cli.exitCode = await runLocked(cli.io, argv, { lock, ttlMs, signals });
  } finally {
    // Release the lock even if it was revoked, because the next owner can't acquire it until we do.
    // There's no need to await this, since closing the session waits for the release (with a
    // timeout).
    void lock.release();
  }
}

type AcquireOptions = {
  readonly name: string;
  readonly ttlMs: number;
  readonly deadlineMs: number;
  readonly signal: AbortSignal;
};

/** Acquires the lock, or resolves with undefined if someone else still holds it at the deadline. */
async function acquire(cli: Cli, locks: Locks, options: AcquireOptions): Promise<Lock | undefined> {
  const { name, ttlMs, deadlineMs, signal } = options;
  // Start with `tryAcquire` so that we fail if the cluster has no leader. `acquire` would just keep
  // waiting.
  const lock = await locks.tryAcquire(name, { ttlMs, signal });
  const leftMs = Math.ceil(deadlineMs - performance.now());
  if (lock !== undefined || leftMs <= 0) return lock;
  cli.tell(`waiting for lock "${name}"`);
  try {
    return await locks.acquire(name, { ttlMs, signal, waitMs: leftMs });
  } catch (error) {
    if (codeOf(error) !== "QUORATE_WAIT_TIMEOUT") throw error;
    return undefined;
  }
}

async function rejectionOf(signal: AbortSignal): Promise<never> {
  await once(signal, "abort");
  throw signal.reason;
}

function heldError(name: string, waitMs: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_PRECONDITION",
    message: `lock "${name}" is ${waitMs === 0 ? "already held" : `still held after ${waitMs} ms`}`,
    hint:
      "Run `quorate locks show NAME` to see who holds it, or omit `-n` and `-w` to wait until " +
      "it's free.",
    outcome: "none",
  });
}
