// Reports conditions and metrics for tables, sessions, jobs and the database.

import type { QuorateError } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { MachineDiagnostics, MetricTable, Condition } from "@quorate/raft";
import { rejecting } from "@quorate/raft/internal";
import type { DatabaseStatus, Engine, StateLimits } from "@quorate/state";
import { rejectionCondition } from "../calls/leader/rejection-condition.ts";
import type { Job } from "./jobs.ts";

export type StateDiagnostics = MachineDiagnostics<{
  /** Only present if the node was started with `openDatabase`. */
  readonly database?: DatabaseStatus;
}>;

/** The subset of `ReplicatedState` that the diagnostics need. */
type Observed = {
  readonly limits: StateLimits;
  readonly layer: { readonly rejection: QuorateError | undefined; readonly keyWindowMs: number };
  readonly outdated: QuorateError | undefined;
  readonly divergence: Condition | undefined;
  readonly effects: ReadonlyMap<string, { readonly runs: number; readonly sizeBytes: number }>;
  readonly database: Engine | undefined;
  size(): Readonly<Record<"keys" | "bytes" | "sessions" | "resultBytes", number>>;
  reachedLimit(): keyof StateLimits | undefined;
  jobs(): readonly Job[];
};

export function diagnosticsOf(machine: Observed): StateDiagnostics {
  return {
    conditions: (id) => stateConditions(machine, id),
    health: () => (machine.database?.status ? { database: machine.database.status() } : {}),
    metrics: () => ({
      ...stateMetrics(machine),
      ...jobMetrics(machine),
      ...databaseMetrics(machine),
    }),
  };
}

function* stateConditions(machine: Observed, id: NodeId): Generator<Condition> {
  const { outdated, divergence } = machine;
  const { rejection } = machine.layer;
  if (rejection !== undefined) {
    const { code, reason, detail } = rejectionCondition(rejection);
    yield { ...rejecting(code, detail), reason };
  }
  if (outdated !== undefined) {
    yield rejecting(
      outdated.code,
      `node "${id}" is rejecting commands and queries: ${outdated.message}`,
    );
  }
  if (divergence !== undefined) {
    const { code, detail } = divergence;
    yield { code, detail: `the state on node "${id}" has diverged from the leader's: ${detail}` };
  }
  yield* machine.database?.conditions?.() ?? [];
  const limit = machine.reachedLimit();
  if (limit !== undefined) {
    const code = limit === "maxStateBytes" ? "QUORATE_STATE_FULL" : "QUORATE_BUSY";
    const detail = `the state has reached its \`${limit}\` limit of ${machine.limits[limit]} bytes`;
    yield rejecting(code, detail);
  }
}

function stateMetrics(machine: Observed): MetricTable {
  return {
    quorate_state_keys: ["Number of keys across all tables", () => machine.size().keys],
    quorate_state_bytes: ["Memory used by all records", () => machine.size().bytes],
    quorate_state_limit_bytes: [
      "Maximum allowed size of the state",
      () => machine.limits.maxStateBytes,
    ],
    quorate_state_diverged: [
      "1 if this node's state has diverged from the leader's",
      () => machine.divergence !== undefined,
    ],
    quorate_command_runs_total: [
      "Number of times each command has run on this node",
      () => Array.from(machine.effects, ([command, { runs }]) => [{ command }, runs]),
    ],
    quorate_effect_bytes_total: [
      "Total size of the writes and results produced by each command on this node",
      () => Array.from(machine.effects, ([command, { sizeBytes }]) => [{ command }, sizeBytes]),
    ],
    quorate_sessions: ["Number of open sessions", () => machine.size().sessions],
    quorate_sessions_limit: ["Maximum number of sessions", () => machine.limits.maxSessions],
    quorate_results_bytes: [
      "Size of the results cached for retried calls",
      () => machine.size().resultBytes,
    ],
    quorate_results_limit_bytes: [
      "Maximum size of the results cached for retried calls",
      () => machine.limits.maxResultBytes,
    ],
    quorate_key_window_seconds: [
      "How long a new idempotency key is remembered while this node is the leader",
      () => machine.layer.keyWindowMs / 1000,
    ],
  };
}

function jobMetrics(machine: Observed): MetricTable {
  // The label is called `name` because Prometheus already uses `job` for scrape targets.
  const byName = (read: (job: Job) => number | boolean | undefined) => () =>
    machine.jobs().map((job) => [{ name: job.name }, read(job)] as const);
  return {
    quorate_job_failing: [
      "1 if the job's last run failed or was interrupted, or if the job is blocked",
      byName(({ isFailing }) => isFailing),
    ],
    quorate_job_last_run_timestamp_seconds: [
      "Unix time at which the job's last run finished",
      byName(({ lastRun }) => lastRun && lastRun.finishedAt / 1000),
    ],
  };
}

function databaseMetrics(machine: Observed): MetricTable {
  const now = machine.database?.status?.bind(machine.database);
  if (now === undefined) return {};
  return {
    quorate_database_bytes: ["Size of the database", () => now().sizeBytes],
    quorate_database_wal_bytes: [
      "Size of the modified pages awaiting a checkpoint",
      () => now().walBytes,
    ],
    quorate_database_checkpoints_total: ["Number of checkpoints written", () => now().checkpoints],
    quorate_database_checkpoint_seconds: [
      "Duration of the last checkpoint",
      () => (now().lastCheckpointMs ?? 0) / 1000,
    ],
    quorate_database_transaction_seconds: [
      "Age of the open transaction (leader only)",
      () => (now().transaction?.openMs ?? 0) / 1000,
    ],
    quorate_database_repaired_pages_total: [
      "Number of corrupted pages repaired",
      () => now().repairedPages ?? 0,
    ],
    quorate_database_waiting_writes: [
      "Number of writes waiting for the write lock (leader only)",
      () => now().waitingWrites,
    ],
  };
}
