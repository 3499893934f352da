// The one DNS name of all instances. Each instance has a resolver of its own, which learns of each
// change up to 5 s late. So its answers lack new instances, and name addresses that are given up.

import { QuorateError } from "@quorate/contracts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";

export const MAX_STALE_MS = 5000;

type AddressRecord = { readonly address: string; readonly addedMs: number; removedMs: number };

export class Dns {
  /** The probability that an answer lacks a record, and that a lookup fails. */
  omission = 0;
  /** True if the resolver at the first address does not show the second. */
  hides = (_asker: string, _address: string): boolean => false;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #records: AddressRecord[] = [];

  constructor(world: World, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
  }

  /** Returns the function that removes the record. */
  add(address: string): () => void {
    const record = { address, addedMs: this.#world.nowMs, removedMs: Number.POSITIVE_INFINITY };
    this.#records.push(record);
    return () => void (record.removedMs = this.#world.nowMs);
  }

  /** Returns the lookup of one instance. It throws if it fails. */
  resolver(asker: string): () => readonly string[] {
    const random = this.#random.fork();
    const lagsMs = new Map<AddressRecord, number>();
    const isShown = (record: AddressRecord): boolean => {
      const lagMs = lagsMs.get(record) ?? random.between(0, MAX_STALE_MS);
      lagsMs.set(record, lagMs);
      const asOfMs = this.#world.nowMs - lagMs;
      if (asOfMs < record.addedMs || asOfMs >= record.removedMs) return false;
      return !this.hides(asker, record.address) && !random.chance(this.omission);
    };
    return () => {
      if (random.chance(this.omission)) {
        const message = "the simulated DNS server has not answered";
        throw new QuorateError({ code: "QUORATE_PEER_UNREACHABLE", message });
      }
      return [...new Set(this.#records.filter(isShown).map(({ address }) => address))];
    };
  }
}
