// The program that each fleet instance runs, without a configured node ID. Until it receives
// SIGTERM, it repeatedly increments a counter and does work under a lock, reporting both to the
// parent process.

import { setServers } from "node:dns";
import { setTimeout as delay } from "node:timers/promises";
import { defineState, locks, start, table } from "quorate";
import type { MemberProcess } from "../../members/member-process.ts";
import { reportEvent, serveParent } from "../../members/parent.ts";

export type Settings = {
  readonly dnsServer: string;
  readonly data: string;
  readonly peers?: string | undefined;
  readonly listen?: string | undefined;
  readonly voters?: number | undefined;
  readonly secret?: string | readonly string[] | undefined;
  readonly bootstrapUntil?: string | undefined;
};

export type InstanceProcess = MemberProcess<Settings, typeof methods>;

/** The JSON payload of a `wrote` event. */
export type Write = { readonly key: string; readonly count: number; readonly tookMs: number };
/**
 * The JSON payload of a `worked` event. Timestamps can be compared across processes because they
 * all use the host's monotonic clock.
 */
export type Step = { readonly token: number; readonly atMs: number };

export type Status = {
  readonly clusterId: string | undefined;
  readonly isLeader: boolean;
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  /** False while a membership change is in progress. */
  readonly isSettled: boolean;
};

/** Throttles the workload to leave some CPU for instances that are starting up. */
const PACE_MS = 10;
const STEPS_PER_LOCK = 10;
const patience = { timeoutMs: 120_000 };

const counter = defineState({
  tables: { total: table<number>("total"), counts: table<number>("counts") },
  commands: {
    increment({ total, counts }, key: string) {
      const count = (total.get("calls") ?? 0) + 1;
      total.set("calls", count);
      counts.set(key, count);
      return count;
    },
  },
  queries: { counts: ({ counts }) => Object.fromEntries(counts.entries()) },
});

const { dnsServer, ...place }: Settings = JSON.parse(process.argv[2] ?? "");
setServers([dnsServer]);
const node = await start({ cluster: "shop", state: { counter, locks: locks.state }, ...place });
let isStopping = false;

const methods = {
  status,
  /** Returns a map from each call's key to the counter value after that call. */
  counts: () => node.read.counter.counts(undefined, patience),
};

process.on("SIGTERM", () => {
  isStopping = true;
  void node.close();
});
serveParent(methods);
// Don't let the IPC channel keep the process alive, as it should exit once the node has closed.
process.channel?.unref();
reportEvent("started", node.id);
await serve().catch(reportFailure);

async function serve(): Promise<void> {
  await node.ready();
  reportEvent("ready");
  await Promise.all([write(), work()]);
}

async function write(): Promise<void> {
  for (let turn = 0; !node.signal.aborted; turn += 1) {
    const key = `${process.pid}-${turn}`;
    const startedAtMs = now();
    const count = await node.call.counter.increment(key, patience);
    const tookMs = now() - startedAtMs;
    reportEvent("wrote", JSON.stringify({ key, count, tookMs } satisfies Write));
    await delay(PACE_MS);
  }
}

async function work(): Promise<void> {
  while (!node.signal.aborted) {
    await using lock = await locks(node).acquire("worker", { ttlMs: 4000 });
    for (let step = 0; step < STEPS_PER_LOCK; step += 1) {
      // Read the clock before checking the lock. That way, even if the process is paused right
      // after the check, the reported time is one at which it held the lock.
      const atMs = now();
      if (lock.signal.aborted) break;
      reportEvent("worked", JSON.stringify({ token: lock.token, atMs } satisfies Step));
      await delay(PACE_MS);
    }
  }
}

function status(): Status {
  const { clusterId, role, configuration, ...log } = node.raft.currentStatus();
  const { voters, learners } = configuration;
  const isSettled = !("outgoing" in configuration) && log.configurationIndex <= log.commitIndex;
  const isLeader = role === "leader";
  return { clusterId, isLeader, voters, learners, isSettled };
}

/**
 * Reports an error unless we're shutting down, when in-flight calls are expected to be rejected.
 */
function reportFailure(error: unknown): void {
  if (!isStopping) reportEvent("failed", String(error));
}

function now(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
