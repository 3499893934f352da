// Checks the property that lease reads depend on. A stale read only shows up if a write and a read
// land within a few milliseconds of each other, which rarely happens in a random run. To avoid
// relying on that, this checker compares every lease against every commit, whether or not a client
// is reading.

import type { NodeId } from "@quorate/contracts";
import type { Checkers, ObservedLease, ObservedNode } from "./checker.ts";

/** Allows for floating-point error when adding up times. */
const ROUNDING_MS = 1e-3;

type Held = ObservedLease & { readonly holder: string; readonly clusterId: string };

export const leaseCheckers: Checkers = {
  // As long as a lease is valid, its index covers every entry that any server has committed.
  //
  // This includes leases held by crashed processes, because a leader can't tell whether a node has
  // restarted or has been cloned while the original process keeps serving reads.
  "current leases": ({ nowMs, report }) => {
    const ofRunning = new Map<NodeId, Held>();
    let ofEnded: readonly Held[] = [];
    /** The highest committed index for each cluster ID. */
    const commitIndexes = new Map<string, number>();
    const check = ({ holder, clusterId, index, untilMs }: Held): void => {
      const commitIndex = commitIndexes.get(clusterId) ?? 0;
      const leftMs = untilMs - nowMs();
      if (index >= commitIndex || leftMs <= ROUNDING_MS) return;
      report(
        `index ${commitIndex} is committed, but ${holder} can still serve reads at index ` +
          `${index} for another ${leftMs.toFixed(1)} ms`,
      );
    };
    const onCrash = ({ id }: ObservedNode): void => {
      const held = ofRunning.get(id);
      ofRunning.delete(id);
      // Ignore a sole voter's lease, which never expires. It can't protect against a clone, because
      // the clone would also be leader.
      if (held === undefined || held.untilMs === Infinity) return;
      const lasting = ofEnded.filter(({ untilMs }) => untilMs > nowMs());
      ofEnded = [...lasting, { ...held, holder: `an earlier process on node "${id}"` }];
    };
    return {
      onCrash,
      onLease: ({ id, clusterId }, lease) => {
        if (lease === undefined) {
          ofRunning.delete(id);
          return;
        }
        const held = { index: lease.index, untilMs: lease.untilMs, holder: id, clusterId };
        ofRunning.set(id, held);
        check(held);
      },
      onCommit: ({ clusterId }, { index }) => {
        if (index <= (commitIndexes.get(clusterId) ?? 0)) return;
        commitIndexes.set(clusterId, index);
        for (const held of ofRunning.values()) check(held);
        for (const held of ofEnded) check(held);
      },
    };
  },
};
