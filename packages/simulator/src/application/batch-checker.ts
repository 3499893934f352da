// Checks two properties of an application's committed effect batches: that `elapsedMs` is
// consistent with true time, and that revisions are unique.

import type { CommittedCommand } from "@quorate/contracts";
import type { ReplicatedState } from "@quorate/node/internal";
import type { Cluster } from "../cluster/cluster.ts";
import type { Machine } from "../cluster/machine.ts";

/** A summary of a node's state, captured before and after applying an entry. */
type Progress = ReplicatedState["layer"]["progress"] & { readonly hash: string };

/**
 * An `elapsedMs` value, paired with the earliest true time at which a leader could have read it.
 */
type Reading = { readonly elapsedMs: number; readonly trueMs: number };

/** A cluster's latest batch, along with the readings that bound the next batch's timestamp. */
type Timeline = {
  readonly index: number;
  readonly term: number;
  /** The batch's `elapsedMs`, paired with the true time at which a node first applied it. */
  readonly applied: Reading;
  readonly limit: Reading;
};

/** Allows for `elapsedMs` being rounded to a whole millisecond. */
const ROUNDING_MS = 1.001;

export class BatchChecker {
  readonly #cluster: Cluster;
  readonly #fastestRate: number;
  readonly #timelines = new Map<string, Timeline>();
  /** The cluster ID and term of every leader that has applied an entry from its own term. */
  readonly #leaderships = new Set<string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#fastestRate = 1 + cluster.settings.faults.clockDrift;
  }

  /** Applies the entries one at a time so that the state can be checked after each one. */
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
      // There's nothing to await, because the table engine applies entries synchronously.
      void state.apply([entry]);
      const after = progressOf(state);
      this.#checkOrder(`index ${entry.index} on node "${machine.id}"`, before, after);
      const isBatch = after.lastBatch !== before.lastBatch;
      if (isBatch) this.#checkRate(member, entry);
      return undefined;
    });
  }

  #checkOrder(place: string, before: Progress, after: Progress): void {
    const { report } = this.#cluster;
    if (after.elapsedMs < before.elapsedMs) {
      const change = `from ${before.elapsedMs} to ${after.elapsedMs}`;
      report("elapsed time", `${place} moved \`elapsedMs\` backwards ${change}`);
    }
    const hasWritten = after.hash !== before.hash;
    if (after.revision < before.revision + (hasWritten ? 1 : 0)) {
      const revisions = `revision ${after.revision}, although the previous revision was ${before.revision}`;
      report("unique revisions", `${place} ${hasWritten ? "wrote with" : "set"} ${revisions}`);
    }
  }

  /**
   * Checks that `elapsedMs` doesn't advance faster than the fastest clock in the cluster. If it
   * did, a lock could expire while its holder was still relying on it.
   */
  #checkRate(
    { machine, state }: { readonly machine: Machine; readonly state: ReplicatedState },
    { index, term }: CommittedCommand,
  ): void {
    const { world, report } = this.#cluster;
    const last = this.#timelines.get(machine.clusterId);
    if (last !== undefined && index <= last.index) return;
    const applied = { elapsedMs: state.layer.progress.elapsedMs, trueMs: world.nowMs };
    // A new leader only starts counting time once it has applied its predecessor's last batch.
    let limit = last?.term === term ? last.limit : last?.applied;
    limit ??= { elapsedMs: 0, trueMs: 0 };
    // A recovered cluster replays all of the lost cluster's batches at once, so `elapsedMs` is
    // expected to jump for those.
    const isInherited = !this.#leaderships.has(`${machine.clusterId} ${term}`);
    if (!isInherited && this.#leadMs(applied) > this.#leadMs(limit) + ROUNDING_MS) {
      const countedMs = applied.elapsedMs - limit.elapsedMs;
      const passedMs = (applied.trueMs - limit.trueMs).toFixed(1);
      report(
        "elapsed time",
        `index ${index} advanced \`elapsedMs\` by ${countedMs}, but only ${passedMs} ms had passed`,
      );
    }
    if (state.layer.leadingTerm === term) {
      const present = { elapsedMs: state.layer.queryContext().elapsedMs, trueMs: world.nowMs };
      if (this.#leadMs(present) < this.#leadMs(limit)) limit = present;
    }
    this.#timelines.set(machine.clusterId, { index, term, applied, limit });
  }

  /** Returns how far a reading is ahead of the fastest clock. */
  #leadMs({ elapsedMs, trueMs }: Reading): number {
    return elapsedMs - this.#fastestRate * trueMs;
  }
}

function progressOf(state: ReplicatedState): Progress {
  return { ...state.layer.progress, hash: state.stateHash() };
}
