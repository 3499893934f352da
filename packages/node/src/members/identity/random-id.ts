// Random ids for clusters and stores. Names can repeat, so no safety rests on them.

import type { Random } from "@quorate/contracts";

/** Returns 16 random hexadecimal digits. */
export function randomId(random: Random): string {
  const eightDigits = () =>
    Math.floor(random() * 2 ** 32)
      .toString(16)
      .padStart(8, "0");
  return eightDigits() + eightDigits();
}

/**
 * The default source of ids. `Math.random` repeats its numbers in processes that start from one
 * memory image or with a fixed seed.
 */
export function secureRandom(): number {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53;
}
