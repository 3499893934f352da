// Reports conditions and metrics for tables, sessions, jobs and the database.

import { type QuorateError, reasonOf } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import type { MachineDiagnostics, MetricTable, Condition } from "@quorate/raft";
import type { DatabaseStatus, Engine, StateLimits } from "@quorate/state";
import type { Job } from "./jobs.ts";

export type StateDiagnostics = MachineDiagnostics<{
  /** Only present if the node was started with `openDatabase`. */
  readonly database?: DatabaseStatus;
}>;

/** The subset of `ReplicatedState` that the diagnostics need. */
type Observed = {
  readonly limits: StateLimits;
  readonly rejection: QuorateError | undefined;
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
  const { rejection, outdated, divergence } = machine;
  if (rejection !== undefined) {
    yield { ...rejecting(rejection.code, rejection.message), reason: reasonOf(rejection) };
  }
  if (outdated !== undefined) {
    yield rejecting(outdated.code, `${id} rejects commands and queries: ${outdated.message}`);
  }
  if (divergence !== undefined) {
    const { code, detail } = divergence;
    yield { code, detail: `the state of ${id} differs from that of the leader: ${detail}` };
  }
  yield* machine.database?.conditions?.() ?? [];
  const limit = machine.reachedLimit();
  if (limit !== undefined) {
    const code = limit === "maxStateBytes" ? "QUORATE_STATE_FULL" : "QUORATE_BUSY";
    const detail = `the state has reached its limit ${limit} of ${machine.limits[limit]} bytes`;
    yield rejecting(code, detail);
  }
}

function stateMetrics(machine: Observed): MetricTable {
  return {
    quorate_state_keys: ["Keys in all tables", () => machine.size().keys],
    quorate_state_bytes: ["Memory of all records", () => machine.size().bytes],
    quorate_state_limit_bytes: ["The quota of the state", () => machine.limits.maxStateBytes],
    quorate_state_diverged: [
      "1 while the state differs from that of the leader",
      () => machine.divergence !== undefined,
    ],
    quorate_command_runs_total: [
      "Runs of a command on this node",
      () => Array.from(machine.effects, ([command, { runs }]) => [{ command }, runs]),
    ],
    quorate_effect_bytes_total: [
      "Size of the writes and results of those runs",
      () => Array.from(machine.effects, ([command, { sizeBytes }]) => [{ command }, sizeBytes]),
    ],
    quorate_sessions: ["Open sessions", () => machine.size().sessions],
    quorate_sessions_limit: ["The quota of sessions", () => machine.limits.maxSessions],
    quorate_results_bytes: [
      "Size of the results that are kept for retried calls",
      () => machine.size().resultBytes,
    ],
    quorate_results_limit_bytes: [
      "The quota of those results",
      () => machine.limits.maxResultBytes,
    ],
  };
}

function jobMetrics(machine: Observed): MetricTable {
  // The label is called `name` because Prometheus already uses `job` for scrape targets.
  const byName = (read: (job: Job) => number | boolean | undefined) => () =>
    machine.jobs().map((job) => [{ name: job.name }, read(job)] as const);
  return {
    quorate_job_failing: [
      "1 if the last run of a job has failed or was interrupted, or if the job is blocked",
      byName(({ isFailing }) => isFailing),
    ],
    quorate_job_last_run_timestamp_seconds: [
      "End of the last finished run of a job, since 1970",
      byName(({ lastRun }) => lastRun && lastRun.finishedAt / 1000),
    ],
  };
}

function databaseMetrics(machine: Observed): MetricTable {
  const now = machine.database?.status?.bind(machine.database);
  if (now === undefined) return {};
  return {
    quorate_database_bytes: ["Size of the database", () => now().sizeBytes],
    quorate_database_wal_bytes: ["Changed pages that wait for a checkpoint", () => now().walBytes],
    quorate_database_checkpoints_total: ["Stored checkpoints", () => now().checkpoints],
    quorate_database_checkpoint_seconds: [
      "Duration of the last checkpoint",
      () => (now().lastCheckpointMs ?? 0) / 1000,
    ],
    quorate_database_transaction_seconds: [
      "Leader: age of the open transaction",
      () => (now().transaction?.openMs ?? 0) / 1000,
    ],
    quorate_database_repaired_pages_total: [
      "Corrupted pages that were repaired",
      () => now().repairedPages ?? 0,
    ],
    quorate_database_waiting_writes: [
      "Leader: writes that wait for the write lock",
      () => now().waitingWrites,
    ],
  };
}

function rejecting(code: string, detail: string): Condition {
  return { code, detail, rejectsWrites: true };
}
