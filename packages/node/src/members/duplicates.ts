// Finds two processes that run with one node id at the same time, such as a cloned machine or a
// mistake in a configuration. Only one of them counts as the member, so an operator must stop the
// other one.
//
// `Contacts` cannot show a duplicate. It keeps one accepted hello for each store, but a clone has
// the same store as the member, and its hellos are not accepted.

import type { NodeId } from "@quorate/core";
import { isRecent } from "./question.ts";

/** The time in which hellos of one run have arrived. */
type Sighting = { readonly run: number; readonly firstMs: number; lastMs: number };

/** Hellos of an ended process can be delayed, so a short overlap proves nothing. */
const MIN_OVERLAP_MS = 3000;
const MAX_RUNS_PER_ID = 4;

/** The processes that were seen recently under each node id. */
export class Duplicates {
  readonly #sightings = new Map<NodeId, Sighting[]>();

  onHello(id: NodeId, run: number, nowMs: number): void {
    const sightings = this.#sightings.get(id) ?? [];
    const known = sightings.find((sighting) => sighting.run === run);
    if (known !== undefined) known.lastMs = nowMs;
    else sightings.push({ run, firstMs: nowMs, lastMs: nowMs });
    this.#sightings.set(id, sightings.slice(-MAX_RUNS_PER_ID));
  }

  /** Returns the ids that two processes claim now. */
  find(nowMs: number): readonly NodeId[] {
    const duplicated: NodeId[] = [];
    for (const [id, sightings] of this.#sightings) {
      const recent = sightings.filter(({ lastMs }) => isRecent(lastMs, nowMs));
      if (recent.length === 0) this.#sightings.delete(id);
      else if (recent.length < sightings.length) this.#sightings.set(id, recent);
      if (haveOverlap(recent)) duplicated.push(id);
    }
    return duplicated;
  }
}

function haveOverlap(sightings: readonly Sighting[]): boolean {
  return sightings.some((one) =>
    sightings.some((other) => other !== one && overlapMs(one, other) >= MIN_OVERLAP_MS),
  );
}

function overlapMs(one: Sighting, other: Sighting): number {
  return Math.min(one.lastMs, other.lastMs) - Math.max(one.firstMs, other.firstMs);
}
