// Random ids for clusters, stores and sessions. Names that operators choose can repeat, so no
// safety depends on names.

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
 * The default source of random numbers for ids. `Math.random` would repeat its numbers in processes
 * that start from one memory image, or with a fixed seed.
 */
export function secureRandom(): number {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53;
}
