// quorate lock NAME -- COMMAND…, and quorate locks show|release

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { constants, hostname } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { codeOf, QuorateError } from "@quorate/contracts";
import { type Lock, type Locks, locks } from "@quorate/locks";
import type { Cli, CliIo } from "./cli.ts";
import { addClusterOptions, wholeNumber } from "./options.ts";
import { askCluster, connectClient } from "./requests.ts";
import { nameText } from "./terminal.ts";

type LockFlags = { readonly ttlMs: number; readonly wait: boolean; readonly owner?: string };

/** Shares of the time to live. The lock is given up so early that the program has time to stop before the lock passes on. */
const GRACE = 0.15;
const CLOCK_DRIFT = 0.1;
/** Long enough for a change of the leader. A lock that is not released expires. */
const RELEASE_WITHIN_MS = 2000;

const hasGroups = process.platform !== "win32";
/** SIGTSTP must not stop the renewals while the program runs. */
const forwarded = ["SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGTSTP"] as const;

export function addLockCommands(cli: Cli): void {
  addClusterOptions(cli.program.command("lock <name> <command...>"))
    .usage("[options] <name> -- <command...>")
    .description("run a program while holding a lock, and stop it if the lock is lost")
    .option("--ttl-ms <ms>", "how long the lock outlives this process", wholeNumber(100), 10_000)
    .option("--no-wait", "exit with code 5 if the lock is held")
    .option("--owner <name>", "name that others see (default: host and process id)")
    .action(async (name: string, argv: string[], flags: LockFlags) => {
      await using session = await openLocks(cli, flags.owner);
      cli.isWriting = true;
      const lock = await acquire(cli, session.locks, { ...flags, name });
      try {
        cli.exitCode = await runLocked(cli.io, argv, { lock, graceMs: GRACE * flags.ttlMs });
      } finally {
        await Promise.race([
          lock.release(),
          pause(Math.min(flags.ttlMs, RELEASE_WITHIN_MS), undefined, { ref: false }),
        ]);
      }
    });

  const group = cli.program.command("locks").description("inspect and release locks");
  addClusterOptions(group.command("show <name>"))
    .description("print the owner, token and remaining time of a lock, and the waiting owners")
    .action(async (name: string) => {
      await using session = await openLocks(cli);
      const lock = await session.locks.inspect(name);
      cli.report({ lock: lock ?? null }, describeLock(lock));
    });

  addClusterOptions(group.command("release <name>"))
    .description(
      "take a lock from its holder; it passes on when the holder has stopped or its time is over",
    )
    .option("--immediately", "pass it on at once, although the holder may still work")
    .action(async (name: string, flags: { readonly immediately?: boolean }) => {
      await using session = await openLocks(cli);
      cli.isWriting = true;
      const wasHeld = await session.locks.revoke(name, flags);
      cli.report({ name, wasHeld }, wasHeld ? "revoked\n" : "free\n");
    });
}

/** Connects a client. Disposing of the result closes it. */
export async function openLocks(
  cli: Cli,
  owner: string = `${hostname()}:${process.pid}`,
): Promise<AsyncDisposable & { readonly locks: Locks }> {
  // Reports wrong endpoints and certificates like every other command.
  await askCluster(cli, { path: "/v1/status" });
  const client = await connectClient(cli);
  const options = { owner, maxClockDrift: GRACE + CLOCK_DRIFT };
  return { locks: locks(client, options), [Symbol.asyncDispose]: () => client.close() };
}

async function acquire(
  cli: Cli,
  api: Locks,
  { name, ttlMs, wait }: LockFlags & { name: string },
): Promise<Lock> {
  // Unlike waiting, this fails if the cluster has no leader.
  const lock = await api.tryAcquire(name, { ttlMs });
  if (lock !== undefined) return lock;
  if (!wait) {
    const hint = "Wait for it without --no-wait. `quorate locks show` prints its owner.";
    throw new QuorateError({
      code: "QUORATE_PRECONDITION",
      message: `the lock "${name}" is held`,
      hint,
    });
  }
  cli.io.stderr(`waiting for the lock "${name}"\n`);
  return api.acquire(name, { ttlMs });
}

/**
 * Runs a program in a process group of its own, so that its children stop with it. Resolves with the exit code as a shell reports it.
 * If the lock is lost, stops the program and rejects with `QUORATE_LOCK_LOST`.
 */
async function runLocked(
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

function describeLock(lock: Awaited<ReturnType<Locks["inspect"]>>): string {
  if (lock === undefined) return "free\n";
  const { owner, token = "not issued yet", remainingMs, isRevoked, waiting } = lock;
  const remaining = `${remainingMs} ms${isRevoked ? ", revoked" : ""}`;
  const others = waiting.map(nameText).join(", ") || "-";
  return `owner      ${nameText(owner)}\ntoken      ${token}\nremaining  ${remaining}\nwaiting    ${others}\n`;
}
