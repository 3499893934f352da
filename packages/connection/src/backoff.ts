// Exponential backoff with jitter. The pauses are random, so that clients that failed together do
// not retry together.

import type { Random } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** The bounds of pauses, in ms. */
type PauseBounds = {
  readonly minMs: number;
  readonly maxMs: number;
  readonly random: Random;
};

const boundsSchema = schema.object<PauseBounds>({
  minMs: schema.duration,
  maxMs: schema.duration,
  random: schema.callback,
});

/**
 * Returns the pause after this many earlier consecutive failures. Its limit is
 * `minMs * 2^failures`, at most `maxMs`. The pause is a random value between half the limit and the
 * limit.
 */
export function backoffMs(failures: number, bounds: PauseBounds): number {
  checkArgument(schema.number, "failures", failures);
  checkArgument(boundsSchema, "bounds", bounds);
  const { minMs, maxMs, random } = bounds;
  return Math.min(maxMs, minMs * 2 ** failures) * (0.5 + random() / 2);
}
