// Simulates a DNS name that resolves to every instance. Each instance has its own resolver, which
// sees changes up to 5 s late, so a response may be missing new instances or include ones that have
// already exited.

import { QuorateError } from "@quorate/contracts";
import type { SeededRandom } from "../world/random.ts";
import type { World } from "../world/world.ts";

const MAX_STALE_MS = 5000;

type AddressRecord = { readonly address: string; readonly addedMs: number; removedMs: number };

export class Dns {
  /**
   * The probability that a record is left out of a response. This is also the probability that a
   * lookup fails.
   */
  omission = 0;
  /** Returns true if `address` should be hidden from the resolver at `asker`. */
  hides = (_asker: string, _address: string): boolean => false;
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #records: AddressRecord[] = [];

  constructor(world: World, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
  }

  /** Adds a record and returns a function that removes it. */
  add(address: string): () => void {
    const record = { address, addedMs: this.#world.nowMs, removedMs: Number.POSITIVE_INFINITY };
    this.#records.push(record);
    return () => {
      record.removedMs = this.#world.nowMs;
    };
  }

  /** Returns a lookup function for one instance. The function throws if the lookup fails. */
  resolver(asker: string): () => readonly string[] {
    const random = this.#random.fork();
    const lagsMs = new Map<AddressRecord, number>();
    const isShown = (record: AddressRecord): boolean => {
      const lagMs = lagsMs.getOrInsertComputed(record, () => random.between(0, MAX_STALE_MS));
      const asOfMs = this.#world.nowMs - lagMs;
      if (asOfMs < record.addedMs || asOfMs >= record.removedMs) return false;
      return !this.hides(asker, record.address) && !random.chance(this.omission);
    };
    return () => {
      if (random.chance(this.omission)) {
        const message = "the simulated DNS server didn't respond";
        throw new QuorateError({ code: "QUORATE_PEER_UNREACHABLE", message });
      }
      return [...new Set(this.#records.filter(isShown).map(({ address }) => address))];
    };
  }
}
