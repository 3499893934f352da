// Decides on a leader which learners may report that they are ready.
//
// A deploy stops its next node when a learner is ready, so all voters must be running then. The
// last response to an idle leader can be seconds old, and its voter may have crashed since. So a
// learner is ready only when every voter has responded after that learner caught up.

import { currentRun } from "../identity/store-history.ts";
import { checkPeers, contactOf, type LocalNode } from "./cluster-view.ts";
import type { ClusterView } from "./policy.ts";

/** Learners are identified by their runs, because a restarted learner needs a new check. */
export class ReadyLearners {
  readonly #node: LocalNode;
  /** For each run that has caught up, the time at which the voters were asked to respond. */
  #checkedAtMs = new Map<number, number>();
  #runs: readonly number[] = [];

  constructor(node: LocalNode) {
    this.#node = node;
  }

  /** The runs of the learners that are ready, ascending. */
  get runs(): readonly number[] {
    return this.#runs;
  }

  /** Call it while no voter is missing, silent or leaving. */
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

  /** Call it when a voter is missing, silent or leaving, and when this node does not lead. */
  clear(): void {
    this.#checkedAtMs.clear();
    this.#runs = [];
  }
}
