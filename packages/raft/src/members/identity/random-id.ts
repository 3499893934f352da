// Generates random IDs for clusters, stores and sessions. Operators can reuse the names they
// choose, so we never rely on a name for safety.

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
 * The default source of randomness for IDs. We avoid `Math.random` because it repeats in processes
 * that start from the same memory image or with a fixed seed.
 */
export function secureRandom(): number {
  const [high = 0, low = 0] = crypto.getRandomValues(new Uint32Array(2));
  return (high * 2 ** 21 + (low >>> 11)) / 2 ** 53;
}
