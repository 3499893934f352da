// Detects calls from other nodes that the transport delivered more than once.
//
// Duplicates must be ignored without a response. If one copy of a call ran and the other was
// rejected, the caller might only see the rejection and wrongly conclude that the call had no
// effect.

import type { NodeId } from "@quorate/core";

/**
 * The size of the deduplication window. A call that arrives after this many newer ones could be a
 * duplicate, so it's treated as lost.
 */
const SLOTS = 1024;
/**
 * Each process numbers its calls from a random starting point, so all of the IDs in a range of this
 * size come from the same process.
 */
const IDS_PER_RANGE = 2 ** 24;
/**
 * Track several ranges per node, so that late calls from its earlier processes don't evict the
 * state for its current one.
 */
const MAX_RANGES = 8;

/** Slot `n` holds the highest ID seen so far for which `id % SLOTS` is `n`. */
type Range = { readonly number: number; readonly slots: Float64Array };

export class ReceivedCalls {
  /** The ID ranges for each node, most recently used first. */
  readonly #ranges = new Map<NodeId, readonly Range[]>();

  /** Records a call. Returns false if it could be a duplicate. */
  add(from: NodeId, requestId: number): boolean {
    const { slots } = this.#use(from, Math.floor(requestId / IDS_PER_RANGE));
    const slot = requestId % SLOTS;
    if (requestId <= (slots[slot] ?? Infinity)) return false;
    slots[slot] = requestId;
    return true;
  }

  #use(from: NodeId, number: number): Range {
    const ranges = this.#ranges.get(from) ?? [];
    const known = ranges.find((range) => range.number === number);
    const range = known ?? { number, slots: new Float64Array(SLOTS).fill(-Infinity) };
    if (range === ranges[0]) return range;
    const others = ranges.filter((other) => other !== range);
    this.#ranges.set(from, [range, ...others].slice(0, MAX_RANGES));
    return range;
  }
}
