// Exponential backoff with jitter. The pauses are random, so that clients that failed together do
// not retry together.

import type { Random } from "@quorate/contracts";

/** The bounds of pauses, in ms. */
type PauseBounds = {
  readonly minMs: number;
  readonly maxMs: number;
  readonly random: Random;
};

/**
 * Returns the pause after this many earlier consecutive failures. Its limit is
 * `minMs * 2^failures`, at most `maxMs`. The pause is a random value between half the limit and the
 * limit.
 */
export function backoffMs(failures: number, bounds: PauseBounds): number {
  const { minMs, maxMs, random } = bounds;
  return Math.min(maxMs, minMs * 2 ** failures) * (0.5 + random() / 2);
}
