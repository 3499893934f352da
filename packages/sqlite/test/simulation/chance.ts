// The random decisions of one run. The same seed gives the same decisions.

import { mulberry } from "@quorate/testkit/random";

export class Chance {
  /** A replacement for `Math.random`. */
  readonly next: () => number;

  constructor(seed: number) {
    this.next = mulberry(Math.imul(seed, 0x9e3779b1));
  }

  happens(probability: number): boolean {
    return this.next() < probability;
  }

  /** Returns a whole number. Both bounds are inclusive. */
  between(least: number, most: number): number {
    return least + Math.floor(this.next() * (most - least + 1));
  }

  pick<Item>(items: readonly Item[]): Item {
    const item = items[this.between(0, items.length - 1)];
    if (item === undefined) throw new Error("there is nothing to pick from");
    return item;
  }

  /** Picks each name in proportion to its weight. */
  weighted<Name extends string>(weights: Readonly<Record<Name, number>>): Name {
    // `Object.keys` forgets the type of the keys.
    const names = Object.keys(weights) as Name[];
    return this.pick(names.flatMap((name) => Array<Name>(weights[name]).fill(name)));
  }
}
