// The property on which lease reads rest. A stale read needs a write and a read within the same few
// milliseconds, and random runs produce that too rarely. So this checker compares every lease with
// every commit, whether a client reads or not.

import type { NodeId } from "@quorate/contracts";
import type { Checkers, ObservedLease, ObservedNode } from "./checker.ts";

/** The tolerance for rounding errors in sums of times. */
const ROUNDING_MS = 1e-3;

type Held = ObservedLease & { readonly holder: string; readonly clusterId: string };

export const leaseCheckers: Checkers = {
  // While a lease lasts, its index covers every entry that any server has committed.
  //
  // The lease of a crashed process counts too. A leader cannot distinguish a restart from a clone
  // of the machine, beside which the first process still serves reads.
  "current leases": ({ nowMs, report }) => {
    const ofRunning = new Map<NodeId, Held>();
    let ofEnded: readonly Held[] = [];
    /** The highest committed index, by cluster id. */
    const commitIndexes = new Map<string, number>();
    const check = ({ holder, clusterId, index, untilMs }: Held): void => {
      const commitIndex = commitIndexes.get(clusterId) ?? 0;
      const leftMs = untilMs - nowMs();
      if (index >= commitIndex || leftMs <= ROUNDING_MS) return;
      report(
        `index ${commitIndex} is committed, ` +
          `but ${holder} may read at index ${index} for another ${leftMs.toFixed(1)} ms`,
      );
    };
    const onCrash = ({ id }: ObservedNode): void => {
      const held = ofRunning.get(id);
      ofRunning.delete(id);
      // The endless lease of an only voter cannot protect against a clone, which also leads.
      if (held === undefined || held.untilMs === Infinity) return;
      const lasting = ofEnded.filter(({ untilMs }) => untilMs > nowMs());
      ofEnded = [...lasting, { ...held, holder: `an earlier process of ${id}` }];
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
