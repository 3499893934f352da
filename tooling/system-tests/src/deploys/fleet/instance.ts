// The program of one instance that has no configured id. Until SIGTERM, it increments a counter and
// works under a lock, and reports both to its parent.

import { setServers } from "node:dns";
import { setTimeout as delay } from "node:timers/promises";
import { defineState, locks, start, table } from "quorate";

export type Settings = {
  readonly data: string;
  readonly peers?: string | undefined;
  readonly listen?: string | undefined;
  readonly voters?: number | undefined;
  readonly secret?: string | readonly string[] | undefined;
  readonly bootstrapUntil?: string | undefined;
};

/** Times are milliseconds of the machine's monotonic clock, which all processes share. */
export type Report =
  | { readonly type: "started"; readonly id: string }
  | { readonly type: "ready" }
  | {
      readonly type: "wrote";
      readonly key: string;
      readonly count: number;
      readonly tookMs: number;
    }
  | { readonly type: "worked"; readonly token: number; readonly atMs: number }
  | { readonly type: "failed"; readonly error: string }
  | { readonly type: "status"; readonly status: Status }
  | { readonly type: "counts"; readonly counts: Readonly<Record<string, number>> };

export type Status = {
  readonly clusterId: string | undefined;
  readonly isLeader: boolean;
  readonly voters: readonly string[];
  readonly learners: readonly string[];
  /** False while a change of the members is not committed. */
  readonly isSettled: boolean;
};

/** Leaves CPU for the instances that are starting. */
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

const [dnsServer = "", settings = ""] = process.argv.slice(2);
setServers([dnsServer]);
const place: Settings = JSON.parse(settings);
const node = await start({ cluster: "shop", state: { counter, locks: locks.state }, ...place });
let isStopping = false;

process.on("SIGTERM", () => {
  isStopping = true;
  void node.close();
});
process.on("message", (request) => void handle(request).catch(reportFailure));
process.on("disconnect", () => process.exit(1));
// The process must end by itself when the node has closed.
process.channel?.unref();
report({ type: "started", id: node.id });
await serve().catch(reportFailure);

async function serve(): Promise<void> {
  await node.ready();
  report({ type: "ready" });
  await Promise.all([write(), work()]);
}

async function write(): Promise<void> {
  for (let turn = 0; !node.signal.aborted; turn += 1) {
    const key = `${process.pid}-${turn}`;
    const startedAtMs = now();
    const count = await node.call.counter.increment(key, patience);
    report({ type: "wrote", key, count, tookMs: now() - startedAtMs });
    await delay(PACE_MS);
  }
}

async function work(): Promise<void> {
  while (!node.signal.aborted) {
    await using lock = await locks(node).acquire("worker", { ttlMs: 4000 });
    for (let step = 0; step < STEPS_PER_LOCK; step += 1) {
      // The time is read before the check. If the process is paused after the check, the step still
      // has a time at which it held the lock.
      const atMs = now();
      if (lock.signal.aborted) break;
      report({ type: "worked", token: lock.token, atMs });
      await delay(PACE_MS);
    }
  }
}

async function handle(request: unknown): Promise<void> {
  if (request === "counts") {
    report({ type: "counts", counts: await node.read.counter.counts(undefined, patience) });
    return;
  }
  const { clusterId, role, configuration, ...log } = node.raft.currentStatus();
  const { voters, learners } = configuration;
  const isSettled = !("outgoing" in configuration) && log.configurationIndex <= log.commitIndex;
  const isLeader = role === "leader";
  report({ type: "status", status: { clusterId, isLeader, voters, learners, isSettled } });
}

/** Reports an error, except during a stop: a node that closes rejects the calls in flight. */
function reportFailure(error: unknown): void {
  if (!isStopping) report({ type: "failed", error: String(error) });
}

function report(content: Report): void {
  process.send?.(content);
}

function now(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}
