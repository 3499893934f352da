// Recognises a call of another node that the transport delivers twice.
//
// A duplicate must get no response. If one copy of a call were rejected and the other copy ran, the
// caller could receive only the rejection, and assume that the call had no effect.

import type { NodeId } from "@quorate/core";

/** A call that this many later calls have overtaken may be a duplicate, so it counts as lost. */
const SLOTS = 1024;
/** Each process counts its ids up from a random number, so the ids of a range have one sender. */
const IDS_PER_RANGE = 2 ** 24;
/** Late calls of a node's earlier processes must not displace those of its present process. */
const MAX_RANGES = 8;

/** Each slot has the highest id that has arrived with its remainder. */
type Range = { readonly number: number; readonly slots: Float64Array };

export class ReceivedCalls {
  /** The ranges of each node, most recently used first. */
  readonly #ranges = new Map<NodeId, readonly Range[]>();

  /** Records a call. Returns false if it may have arrived before. */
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
