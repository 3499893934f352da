// Runs the migrations defined by this node's release of the application. This is the place to start
// reading.
//
// A migration is a list of steps, and each step runs in slices. Every slice is an ordinary call
// that records its progress in the replicated state, so slices are safe to retry and several nodes
// can migrate concurrently. A breaking step only starts once every node is running a release that
// includes it.
//
//   releases.ts          asks another node which steps its release includes
//   outdated-node.ts     stops a node whose release can't serve calls from acting as leader

import { fullCodeOf, isQuorateError, QuorateError } from "@quorate/contracts";
import { afterPossibleEffect, conditionOf, isTemporary } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { CallOptions } from "@quorate/raft";
import { DEFAULT_TIMEOUT_MS } from "@quorate/raft/internal";
import type { Call } from "@quorate/state";
import { migratePath, type MigrationStatus } from "@quorate/state/internal";
import { emptyQuery } from "@quorate/state/protocol";
import type { LeaderChanges } from "../leader-changes.ts";
import type { NodeParts } from "../state/node-parts.ts";
import { stepsOf } from "./releases.ts";

type Step = MigrationStatus["steps"][number];

export type Migrator = {
  readonly parts: NodeParts;
  readonly leaderChanges: LeaderChanges;
  readonly call: (call: Call, options: CallOptions) => Promise<unknown>;
  readonly read: (call: Call, options: CallOptions) => Promise<unknown>;
};

const PAUSE_MS = 200;
/**
 * How many times to ask a node for its steps, so that one lost message doesn't block a migration.
 */
const MAX_ATTEMPTS = 3;

/** See `StateNode.migrate`. */
export async function migrate(migrator: Migrator, options: CallOptions): Promise<void> {
  // An error only describes the last slice, so track whether any earlier slice may have taken
  // effect. If we reported the outcome as "none" after a partial migration, an operator might roll
  // back to a release that can't read the migrated records.
  let mayHaveEffect = false;
  const call: Migrator["call"] = async (slice, bounds) => {
    try {
      const result = await migrator.call(slice, bounds);
      mayHaveEffect = true;
      return result;
    } catch (error) {
      if (!isQuorateError(error) || error.outcome !== "none") mayHaveEffect = true;
      throw error;
    }
  };
  try {
    await runSteps({ ...migrator, call }, options);
  } catch (error) {
    throw mayHaveEffect ? afterPossibleEffect(error) : error;
  }
}

async function runSteps(migrator: Migrator, options: CallOptions): Promise<void> {
  const { machine } = migrator.parts;
  if (machine.outdated !== undefined) throw machine.outdated;
  for (const step of machine.tables.migrations.steps) {
    let isDone = step.status === "done";
    while (!isDone) {
      try {
        isDone = await runSliceWithRetries(migrator, step, options);
      } finally {
        migrator.parts.monitor.keptConditions.end(migrator);
      }
    }
  }
  // Wait for this node to apply the last slice, so that its status and stale reads show the steps
  // as done by the time we return.
  await migrator.read(emptyQuery, { ...options, timeoutMs: options.timeoutMs ?? Infinity });
}

/**
 * Runs one slice and resolves to true if the step is now done. Keeps retrying during elections, and
 * while the leader is running a release that doesn't include the step.
 */
async function runSliceWithRetries(migrator: Migrator, step: Step, options: CallOptions) {
  const { clock, ending, machine, monitor, publish } = migrator.parts;
  const { timeoutMs = Infinity, signal } = options;
  const deadlineMs = clock.now() + timeoutMs;
  for (let attempts = 0; ; attempts += 1) {
    const leftMs = Math.min(Math.max(0, deadlineMs - clock.now()), DEFAULT_TIMEOUT_MS);
    const bounds = signal === undefined ? { timeoutMs: leftMs } : { timeoutMs: leftMs, signal };
    try {
      return await runSlice(migrator, step, bounds);
    } catch (error) {
      const isOver = ending.signal.aborted || signal?.aborted === true;
      const isLate = clock.now() + PAUSE_MS >= deadlineMs;
      if (isOver || isLate || machine.outdated !== undefined || !isWorthWaiting(error)) throw error;
      if (attempts === 0) {
        const detail = `migration "${step.name}" is waiting: ${error.message}`;
        const hint =
          "finish the rollout; the migration will resume once the leader is running a release " +
          "that includes this step";
        const condition = { ...conditionOf(error), detail, hint };
        monitor.keptConditions.begin(migrator, condition);
        publish({ type: "condition", ...condition });
      }
      await migrator.leaderChanges.pause(clock, PAUSE_MS, signal);
    }
  }
}

async function runSlice(migrator: Migrator, step: Step, options: CallOptions): Promise<boolean> {
  const { parts, call, read } = migrator;
  const isPending = (): boolean =>
    parts.machine.tables.migrations.steps.some(
      ({ name, status }) => name === step.name && status === "pending",
    );
  if (step.isBreaking && isPending()) {
    // Catch up first in case another node has already started the step. A step that has started
    // must run to completion, even if a node has since failed or been rolled back.
    await read(emptyQuery, options);
    if (isPending()) await requireOnAllMembers(parts, step.name);
  }
  const result = await call({ path: migratePath, input: step.name }, options);
  return (result as { isDone: boolean }).isDone; // as returned by `migratePath`
}

/**
 * Returns true if the error should go away by itself. For example, during a rollout, a leader that
 * doesn't have the migration will eventually be replaced by one that does.
 */
function isWorthWaiting(error: unknown): error is QuorateError {
  return isTemporary(error) || fullCodeOf(error) === "QUORATE_NOT_DEFINED/command";
}

/**
 * Throws `QUORATE_MIGRATION_BLOCKED` unless every node is running a release that includes the step.
 * Learners are checked too, because they serve queries and may be promoted to voters.
 */
async function requireOnAllMembers(parts: NodeParts, step: string): Promise<void> {
  const { voters, learners, outgoing = [] } = parts.raft.currentStatus().configuration;
  const others = new Set([...voters, ...outgoing, ...learners]);
  others.delete(parts.id);
  const lacking: NodeId[] = [];
  const silent = new Set(others);
  const ask = async (id: NodeId): Promise<void> => {
    const steps = await stepsOf(parts, id);
    if (steps === undefined) return;
    silent.delete(id);
    if (!steps.includes(step)) lacking.push(id);
  };
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    await Promise.all(Array.from(silent, ask));
  }
  if (lacking.length === 0 && silent.size === 0) return;
  throw blocked({ step, lacking: lacking.toSorted(), silent: [...silent] });
}

function blocked(details: { step: string; lacking: NodeId[]; silent: NodeId[] }): QuorateError {
  const { step, lacking, silent } = details;
  const reasons = [
    ...lacking.map((id) => `node "${id}" is running a release without it`),
    ...silent.map((id) => `node "${id}" isn't responding`),
  ];
  const message = `breaking migration "${step}" must be available on every node, but ${reasons.join(", ")}`;
  const hint =
    "deploy the new release to every node, remove any nodes that are permanently down, then " +
    "run the migration again";
  return new QuorateError({ code: "QUORATE_MIGRATION_BLOCKED", message, hint, details });
}
