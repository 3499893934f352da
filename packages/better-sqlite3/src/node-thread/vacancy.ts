// Decides whether the active process is gone, so that a standby can replace it. The process counts
// as gone if its node has restarted, left the cluster, or stopped responding to the leader's
// heartbeats. A long statement doesn't delay those responses, because Raft's worker thread sends
// them.

import type { Database } from "@quorate/sqlite";
import { hasRestarted, type NodeProcess } from "@quorate/sqlite/internal";

/**
 * This is longer than the time an active node waits for a leader (see active-role.ts), so that a
 * partitioned application exits before its successor starts.
 */
const SILENCE_MS = 8000;
/**
 * The most that one check can add to the time for which the active node has been silent. If the
 * leader reports a larger increase, then either this node or the leader was paused between checks.
 * Counting that pause could make us replace an active node that hasn't failed.
 */
const MAX_STEP_MS = 1000;
const RESTART_CHECK_MS = 2000;

export class VacancyCheck {
  readonly #database: Database;
  /** The run ID of the last process whose node was found to have restarted. */
  #endedRunId: string | undefined;
  /** The silence that the leader reported at the previous check, and how much of it counts. */
  #reportedMs = 0;
  #silentMs = 0;

  constructor(database: Database) {
    this.#database = database;
  }

  /**
   * Call this repeatedly, with a process other than this one. When in doubt, it resolves with
   * false.
   */
  async isGone(holder: NodeProcess): Promise<boolean> {
    const { node } = this.#database;
    if (holder.nodeId === node.id || holder.runId === this.#endedRunId) return true;
    const view = await node.leaderView();
    if (view === undefined) return false;
    const member = view.members.find(({ id }) => id === holder.nodeId);
    if (member === undefined) return true;
    // Don't wait for the response, because a request to a node that's down has to time out.
    void this.#checkForRestart(holder);
    const { lastContactMs = 0 } = member;
    const stepMs = Math.min(Math.max(lastContactMs - this.#reportedMs, 0), MAX_STEP_MS);
    this.#reportedMs = lastContactMs;
    this.#silentMs = Math.min(this.#silentMs + stepMs, lastContactMs);
    return this.#silentMs >= SILENCE_MS;
  }

  async #checkForRestart(holder: NodeProcess): Promise<void> {
    const { node } = this.#database.router.link;
    if (await hasRestarted(node, holder, RESTART_CHECK_MS)) this.#endedRunId = holder.runId;
  }
}
