// Detects two processes running with the same node ID at the same time, for example after a VM was
// cloned. Only one of them counts as the member, so an operator has to stop the other.
//
// We can't use `Contacts` for this. It keeps one accepted announcement per store, but a clone has
// the same store as the member and its announcements aren't accepted.

import type { NodeId } from "@quorate/core";
import { isRecent } from "../announcements/timer.ts";

/** When we first and last received an announcement from a run. */
type SeenRun = { readonly run: number; readonly firstMs: number; lastMs: number };

/**
 * A stopped process's announcements can arrive late, so a shorter overlap between two runs doesn't
 * prove anything.
 */
const MIN_OVERLAP_MS = 3000;
const MAX_RUNS_PER_ID = 4;

/** Tracks the processes that have recently used each node ID. */
export class Duplicates {
  readonly #seenRuns = new Map<NodeId, SeenRun[]>();

  onAnnouncement(id: NodeId, run: number, nowMs: number): void {
    const seenRuns = this.#seenRuns.get(id) ?? [];
    const known = seenRuns.find((seen) => seen.run === run);
    if (known !== undefined) known.lastMs = nowMs;
    else seenRuns.push({ run, firstMs: nowMs, lastMs: nowMs });
    this.#seenRuns.set(id, seenRuns.slice(-MAX_RUNS_PER_ID));
  }

  /** Returns the node IDs that more than one process is currently using. */
  find(nowMs: number): readonly NodeId[] {
    const duplicated: NodeId[] = [];
    for (const [id, seenRuns] of this.#seenRuns) {
      const recent = seenRuns.filter(({ lastMs }) => isRecent(lastMs, nowMs));
      if (recent.length === 0) this.#seenRuns.delete(id);
      else if (recent.length < seenRuns.length) this.#seenRuns.set(id, recent);
      if (haveOverlap(recent)) duplicated.push(id);
    }
    return duplicated;
  }
}

function haveOverlap(seenRuns: readonly SeenRun[]): boolean {
  return seenRuns.some((one) =>
    seenRuns.some((other) => other !== one && overlapMs(one, other) >= MIN_OVERLAP_MS),
  );
}

function overlapMs(one: SeenRun, other: SeenRun): number {
  return Math.min(one.lastMs, other.lastMs) - Math.max(one.firstMs, other.firstMs);
}
