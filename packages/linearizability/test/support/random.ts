// Seeded random numbers, so that the same seed gives the same history.

import { mulberry } from "@quorate/testkit/random";

export type Random = {
  /** A whole number, 0 inclusive to `end` exclusive. */
  readonly below: (end: number) => number;
  readonly chance: (probability: number) => boolean;
  readonly pick: <T>(items: readonly T[]) => T;
};

export function seeded(seed: number): Random {
  const next = mulberry(seed);
  const below = (end: number): number => Math.floor(next() * end);
  return {
    below,
    chance: (probability) => next() < probability,
    pick: (items) => {
      const item = items[below(items.length)];
      if (item === undefined) throw new Error("nothing to pick from");
      return item;
    },
  };
}
