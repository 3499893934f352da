// Lets the leader decide which learners can report that they're ready.
//
// A rolling deploy stops its next node as soon as a learner is ready, so every voter must be
// running at that point. An idle leader's last response from a voter can be several seconds old,
// and the voter may have crashed since. A learner is therefore only ready once every voter has
// responded after the learner caught up.

import { currentRun } from "../identity/store-history.ts";
import { checkPeers, contactOf, type LocalNode } from "./cluster-view.ts";
import type { ClusterView } from "./policy.ts";

/**
 * Tracks learners by run ID rather than node ID, because a learner that restarts has to be checked
 * again.
 */
export class ReadyLearners {
  readonly #node: LocalNode;
  /** Maps each run that has caught up to the time at which we asked the voters to respond. */
  #checkedAtMs = new Map<number, number>();
  #runs: readonly number[] = [];

  constructor(node: LocalNode) {
    this.#node = node;
  }

  /** The run IDs of the learners that are ready, in ascending order. */
  get runs(): readonly number[] {
    return this.#runs;
  }

  /**
   * Updates the set of ready learners. Only call this while no voter is missing, silent or leaving.
   */
  update({ followers }: ClusterView, nowMs: number): void {
    const checks = new Map<number, number>();
    for (const { id, isVoter, isCaughtUp } of followers) {
      const announcement = contactOf(this.#node, id)?.announcement;
      if (isVoter || announcement === undefined) {
        continue;
      }
      const run = currentRun(announcement.history);
      const checkedAtMs = this.#checkedAtMs.get(run);
      if (checkedAtMs !== undefined || isCaughtUp) {
        checks.set(run, checkedAtMs ?? nowMs);
      }
    }
    const known = [...checks].filter(([run]) => this.#checkedAtMs.has(run));
    if (known.length < checks.size) {
      checkPeers(this.#node, nowMs);
    }
    const voters = followers.filter(({ isVoter }) => isVoter);
    const oldestMs = Math.max(0, ...voters.map(({ lastContactMs }) => lastContactMs));
    const confirmed = known.filter(([, checkedAtMs]) => oldestMs <= nowMs - checkedAtMs);
    this.#checkedAtMs = checks;
    this.#runs = confirmed.map(([run]) => run).toSorted((one, other) => one - other);
  }

  /**
   * Resets all readiness checks. Call this when a voter is missing, silent or leaving, or when this
   * node isn't the leader.
   */
  clear(): void {
    this.#checkedAtMs.clear();
    this.#runs = [];
  }
}
