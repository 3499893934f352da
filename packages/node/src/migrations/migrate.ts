// Runs the migrations of this member's release. Each slice is an ordinary call, and the state
// stores the progress. So a slice may be repeated, and several members may migrate at once.

import { isQuorateError, QuorateError } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { type Call, emptyQuery, migratePath, type MigrationStatus } from "@quorate/state/internal";
import type { CallOptions } from "../api.ts";
import type { LeaderChanges } from "../raft/leader-changes.ts";
import type { Member } from "../state/member.ts";
import { DEFAULT_TIMEOUT_MS } from "../raft/waiting.ts";
import { stepsOf } from "./releases.ts";

type Step = MigrationStatus["steps"][number];

export type Migrator = {
  readonly member: Member;
  readonly leaderChanges: LeaderChanges;
  readonly call: (call: Call, options: CallOptions) => Promise<unknown>;
  readonly read: (call: Call, options: CallOptions) => Promise<unknown>;
};

const PAUSE_MS = 200;
/** One lost message must not block a migration. */
const QUESTIONS = 3;

/** See `StateNode.migrate`. */
export async function migrate(migrator: Migrator, options: CallOptions): Promise<void> {
  const { machine } = migrator.member;
  if (machine.outdated !== undefined) throw machine.outdated;
  for (const step of machine.tables.migrations.steps) {
    let isDone = step.status === "done";
    while (!isDone) {
      isDone = await runSlicePatiently(migrator, step, options);
    }
  }
  // The status of this member then shows the steps as done, and so do its stale reads.
  await migrator.read(emptyQuery, { ...options, timeoutMs: options.timeoutMs ?? Infinity });
}

/** Outlasts elections, and leaders that lack the step. Resolves with true if the step is done. */
async function runSlicePatiently(migrator: Migrator, step: Step, options: CallOptions) {
  const { clock, ending, machine, onWarning } = migrator.member;
  const { timeoutMs = Infinity, signal } = options;
  const deadlineMs = clock.now() + timeoutMs;
  for (let attempts = 0; ; attempts += 1) {
    const leftMs = Math.min(Math.max(0, deadlineMs - clock.now()), DEFAULT_TIMEOUT_MS);
    try {
      return await runSlice(migrator, step, { timeoutMs: leftMs, ...(signal && { signal }) });
    } catch (error) {
      const isOver = ending.signal.aborted || signal?.aborted === true;
      const isLate = clock.now() + PAUSE_MS >= deadlineMs;
      if (isOver || isLate || machine.outdated !== undefined || !isTemporary(error)) throw error;
      if (attempts === 0) {
        const detail = `the migration ${step.name} waits: ${error.message}`;
        const hint = "it continues when a member with this step leads; complete the rollout";
        onWarning({ type: "nodeWarning", code: error.code, detail, hint });
      }
      await migrator.leaderChanges.pause(clock, PAUSE_MS, signal);
    }
  }
}

async function runSlice(migrator: Migrator, step: Step, options: CallOptions): Promise<boolean> {
  const { member, call, read } = migrator;
  const isPending = (): boolean =>
    member.machine.tables.migrations.steps.some(
      ({ name, status }) => name === step.name && status === "pending",
    );
  if (step.isBreaking && isPending()) {
    // A step that has begun must continue, even if a member has failed or was rolled back since.
    await read(emptyQuery, options);
    if (isPending()) await requireOnAllMembers(member, step.name);
  }
  const answer = await call({ path: migratePath, input: step.name }, options);
  return (answer as { isDone: boolean }).isDone; // the answer of `migratePath`
}

function isTemporary(error: unknown): error is QuorateError {
  if (!isQuorateError(error)) return false;
  return error.retryable || error.outcome === "unknown" || error.code === "QUORATE_COMMAND_UNKNOWN";
}

/** Learners count too: they answer queries, and may become voters. */
async function requireOnAllMembers(member: Member, step: string): Promise<void> {
  const { voters, learners, outgoing = [] } = member.raft.currentStatus().configuration;
  const others = new Set([...voters, ...outgoing, ...learners]);
  others.delete(member.id);
  const lacking: NodeId[] = [];
  const silent = new Set(others);
  const ask = async (id: NodeId): Promise<void> => {
    const steps = await stepsOf(member, id);
    if (steps === undefined) return;
    silent.delete(id);
    if (!steps.includes(step)) lacking.push(id);
  };
  for (let round = 0; round < QUESTIONS; round += 1) {
    await Promise.all(Array.from(silent, ask));
  }
  if (lacking.length === 0 && silent.size === 0) return;
  throw blocked({ step, lacking: lacking.toSorted(), silent: [...silent] });
}

function blocked(details: { step: string; lacking: NodeId[]; silent: NodeId[] }): QuorateError {
  const { step, lacking, silent } = details;
  const reasons = [
    ...lacking.map((id) => `the release of ${id} lacks it`),
    ...silent.map((id) => `${id} does not answer`),
  ];
  const message = `the breaking migration ${step} needs every member, but ${reasons.join(", ")}`;
  return new QuorateError({ code: "QUORATE_MIGRATION_BLOCKED", message, details });
}
