// Checks two properties of an application's committed effect batches: `elapsedMs` follows the true
// time, and revisions are unique.

import type { CommittedCommand } from "@quorate/contracts";
import type { ReplicatedState } from "@quorate/node/internal";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";

/** The state of a node before or after an entry. */
type Progress = ReplicatedState["layer"]["progress"] & { readonly hash: string };

/** A value of `elapsedMs`, and the earliest true time at which a leader can have read it. */
type Reading = { readonly elapsedMs: number; readonly trueMs: number };

/** The latest batch of one cluster id, and the readings that limit the time of the next batch. */
type Timeline = {
  readonly index: number;
  readonly term: number;
  /** The time of the batch, when the first node applied it. */
  readonly applied: Reading;
  readonly limit: Reading;
};

/** The tolerance for `elapsedMs`, which is rounded to a whole number. */
const ROUNDING_MS = 1.001;

export class BatchChecker {
  readonly #cluster: Cluster;
  readonly #fastestRate: number;
  readonly #timelines = new Map<string, Timeline>();
  /** The cluster id and term of each leader that has applied an entry of its own term. */
  readonly #leaderships = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#fastestRate = 1 + cluster.settings.faults.clockDrift;
  }

  /** Applies the entries one at a time, and checks the state after each entry. */
  apply(
    member: { readonly machine: Machine; readonly state: ReplicatedState },
    entries: readonly CommittedCommand[],
  ): undefined[] {
    const { machine, state } = member;
    return entries.map((entry) => {
      if (state.layer.leadingTerm === entry.term) {
        this.#leaderships.add(`${machine.clusterId} ${entry.term}`);
      }
      const before = progressOf(state);
      // The engine for tables applies entries synchronously.
      void state.apply([entry]);
      const after = progressOf(state);
      this.#checkOrder(`index ${entry.index} at ${machine.id}`, before, after);
      const isBatch = after.lastBatch !== before.lastBatch;
      if (isBatch) this.#checkRate(member, entry);
      return undefined;
    });
  }

  #checkOrder(place: string, before: Progress, after: Progress): void {
    const { report } = this.#cluster;
    if (after.elapsedMs < before.elapsedMs) {
      const change = `from ${before.elapsedMs} to ${after.elapsedMs}`;
      report("elapsed time", `${place} sets elapsedMs back ${change}`);
    }
    const hasWritten = after.hash !== before.hash;
    if (after.revision < before.revision + (hasWritten ? 1 : 0)) {
      const revisions = `the revision ${after.revision} after ${before.revision}`;
      report("unique revisions", `${place} ${hasWritten ? "writes with" : "sets"} ${revisions}`);
    }
  }

  /**
   * Checks that `elapsedMs` does not run faster than the fastest clock. If it did, a lock could
   * expire while its holder still relies on it.
   */
  #checkRate(
    { machine, state }: { readonly machine: Machine; readonly state: ReplicatedState },
    { index, term }: CommittedCommand,
  ): void {
    const { world, report } = this.#cluster;
    const last = this.#timelines.get(machine.clusterId);
    if (last !== undefined && index <= last.index) return;
    const applied = { elapsedMs: state.layer.progress.elapsedMs, trueMs: world.nowMs };
    // A new leader begins to count after it has applied the last batch of its predecessor.
    let limit = last?.term === term ? last.limit : last?.applied;
    limit ??= { elapsedMs: 0, trueMs: 0 };
    // A recovered cluster applies all batches of the lost cluster at once, so their times jump.
    const isInherited = !this.#leaderships.has(`${machine.clusterId} ${term}`);
    if (!isInherited && this.#leadMs(applied) > this.#leadMs(limit) + ROUNDING_MS) {
      const countedMs = applied.elapsedMs - limit.elapsedMs;
      const passedMs = (applied.trueMs - limit.trueMs).toFixed(1);
      report("elapsed time", `index ${index} advances elapsedMs by ${countedMs} in ${passedMs} ms`);
    }
    if (state.layer.leadingTerm === term) {
      const present = { elapsedMs: state.layer.queryContext().elapsedMs, trueMs: world.nowMs };
      if (this.#leadMs(present) < this.#leadMs(limit)) limit = present;
    }
    this.#timelines.set(machine.clusterId, { index, term, applied, limit });
  }

  /** Returns by how much a reading is ahead of the fastest clock. */
  #leadMs({ elapsedMs, trueMs }: Reading): number {
    return elapsedMs - this.#fastestRate * trueMs;
  }
}

function progressOf(state: ReplicatedState): Progress {
  return { ...state.layer.progress, hash: state.stateHash() };
}
