// quorate lock NAME -- COMMAND…, and quorate locks show|release

import { hostname } from "node:os";
import { setTimeout as pause } from "node:timers/promises";
import { QuorateError } from "@quorate/contracts";
import { type Locks, locks } from "@quorate/locks";
import type { Command } from "commander";
import type { serviceState } from "../state/service-state.ts";
import { askCluster } from "./cluster-calls.ts";
import { type CliIo, fetchOf } from "./io.ts";
import { runLocked } from "./locked-program.ts";
import { addClusterOptions, endpointsOf, reportOf, valuesOf, wholeNumber } from "./options.ts";

type LockValues = { readonly ttlMs: number; readonly wait: boolean };

/** Shares of the time to live. The lock is given up so early that the program has time to stop before the lock passes on. */
const GRACE = 0.15;
const CLOCK_DRIFT = 0.1;
/** Long enough for a change of the leader. A lock that is not released expires. */
const RELEASE_WITHIN_MS = 2000;

/** Adds the commands about locks. */
export function addLockCommands(program: Command, io: CliIo, setExitCode: (code: number) => void): void {
  addClusterOptions(program.command("lock <name> <command...>"))
    .usage("[options] <name> -- <command...>")
    .description("run a program while holding a lock, and stop it if the lock is lost")
    .option("--ttl-ms <ms>", "how long the lock outlives this process", wholeNumber(100), 10_000)
    .option("--no-wait", "exit with code 5 if the lock is held")
    .option("--owner <name>", "name that others see (default: host and process id)")
    .action(async (name: string, argv: string[], values: LockValues, command: Command) => {
      setExitCode(await withLocks(io, command, (api) => lockAndRun(io, api, { ...values, name, argv })));
    });

  const group = program.command("locks").description("inspect and release locks");
  addClusterOptions(group.command("show <name>"))
    .description("print the owner, token and remaining time of a lock, and the waiting owners")
    .action(async (name: string, _options: unknown, command: Command) => {
      const lock = await withLocks(io, command, (api) => api.inspect(name));
      io.stdout(reportOf(command, { lock: lock ?? null }, describeLock(lock)));
    });
  addClusterOptions(group.command("release <name>"))
    .description("take a lock from its holder; it passes on when the holder has stopped or its time is over")
    .option("--immediately", "pass it on at once, although the holder may still work")
    .action(async (name: string, options: { readonly immediately?: boolean }, command: Command) => {
      const wasHeld = await withLocks(io, command, (api) => api.revoke(name, options));
      io.stdout(reportOf(command, { name, wasHeld }, wasHeld ? "revoked\n" : "free\n"));
    });
}

async function withLocks<T>(io: CliIo, command: Command, use: (api: Locks) => Promise<T>): Promise<T> {
  const { connect } = await import("@quorate/client");
  const values = valuesOf(command);
  const { owner = `${hostname()}:${process.pid}` } = command.opts<{ owner?: string }>();
  // Reports wrong endpoints and certificates like every other command.
  await askCluster(io, values, { method: "GET", path: "/v1/status" });
  const client = connect<typeof serviceState>({
    endpoints: endpointsOf(io, values),
    fetch: fetchOf(io),
    timeoutMs: values.timeoutMs ?? 10_000,
  });
  try {
    return await use(locks(client, { owner, maxClockDrift: GRACE + CLOCK_DRIFT }));
  } finally {
    await client.close();
  }
}

async function lockAndRun(
  io: CliIo,
  api: Locks,
  values: LockValues & { readonly name: string; readonly argv: readonly string[] },
): Promise<number> {
  const { name, argv, ttlMs, wait } = values;
  // Unlike waiting, this fails if the cluster has no leader.
  let lock = await api.tryAcquire(name, { ttlMs });
  if (lock === undefined && !wait) {
    const hint = "Wait for it without --no-wait. `quorate locks show` prints its owner.";
    throw new QuorateError({ code: "QUORATE_PRECONDITION", message: `the lock "${name}" is held`, hint });
  }
  if (lock === undefined) io.stderr(`waiting for the lock "${name}"\n`);
  lock ??= await api.acquire(name, { ttlMs });
  try {
    return await runLocked(io, argv, { lock, graceMs: GRACE * ttlMs });
  } finally {
    await Promise.race([lock.release(), pause(Math.min(ttlMs, RELEASE_WITHIN_MS), undefined, { ref: false })]);
  }
}

function describeLock(lock: Awaited<ReturnType<Locks["inspect"]>>): string {
  if (lock === undefined) return "free\n";
  const { owner, token = "not issued yet", remainingMs, isRevoked, waiting } = lock;
  const remaining = `${remainingMs} ms${isRevoked ? ", revoked" : ""}`;
  return `owner      ${owner}\ntoken      ${token}\nremaining  ${remaining}\nwaiting    ${waiting.join(", ") || "-"}\n`;
}
