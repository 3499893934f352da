// Finds two processes that run with one node id at the same time, for example after a machine was
// cloned. Only one of them counts as the member, so an operator must stop the other.
//
// `Contacts` cannot show a clone. It stores one accepted announcement for each store, but a clone
// has the same store as the member, and its announcements are not accepted.

import type { NodeId } from "@quorate/core";
import { isRecent } from "../announcements/timer.ts";

/** The times of the first and the latest announcement of one run. */
type SeenRun = { readonly run: number; readonly firstMs: number; lastMs: number };

/** The announcements of a stopped process can arrive late, so a short overlap proves nothing. */
const MIN_OVERLAP_MS = 3000;
const MAX_RUNS_PER_ID = 4;

/** The processes that were seen recently under each node id. */
export class Duplicates {
  readonly #seenRuns = new Map<NodeId, SeenRun[]>();

  onAnnouncement(id: NodeId, run: number, nowMs: number): void {
    const seenRuns = this.#seenRuns.get(id) ?? [];
    const known = seenRuns.find((seen) => seen.run === run);
    if (known !== undefined) known.lastMs = nowMs;
    else seenRuns.push({ run, firstMs: nowMs, lastMs: nowMs });
    this.#seenRuns.set(id, seenRuns.slice(-MAX_RUNS_PER_ID));
  }

  /** Returns the ids that two processes claim now. */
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
