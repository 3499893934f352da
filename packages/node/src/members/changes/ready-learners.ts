// Decides on a leader which learners may report that they are ready. A deploy then stops its next
// instance, so all voters must run. The last responses to an idle leader can be seconds old, and
// may come from a voter that has crashed since. So only responses count that have arrived after the
// learner's process has caught up.

import { checkPeers, contactOf, type LocalNode } from "./cluster-view.ts";
import type { ClusterView } from "./policy.ts";
import { currentRun } from "../identity/store-history.ts";

/** The learners of one leader. Each is named by its run, because a restart needs a new check. */
export class ReadyLearners {
  readonly #node: LocalNode;
  /** When the voters were checked for each learner. */
  #checkedAtMs = new Map<number, number>();
  #runs: readonly number[] = [];

  constructor(node: LocalNode) {
    this.#node = node;
  }

  get runs(): readonly number[] {
    return this.#runs;
  }

  /** Call it while no voter is missing, silent or leaving. It may check the peers. */
  update({ followers }: ClusterView, nowMs: number): void {
    const checks = new Map<number, number>();
    for (const { id, isVoter, isCaughtUp } of followers) {
      const hello = contactOf(this.#node, id)?.hello;
      if (isVoter || hello === undefined) {
        continue;
      }
      const run = currentRun(hello.history);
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
