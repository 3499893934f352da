// Implements exponential backoff. The delays include random jitter so that clients that failed at
// the same time don't all retry at once.

import type { Random } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** The minimum and maximum backoff in milliseconds, and the source of jitter. */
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
 * Returns the delay before the next retry, given the number of earlier consecutive failures. The
 * base delay is `minMs * 2^failures`, capped at `maxMs`, and the result is a random value between
 * 50% and 100% of that.
 */
export function backoffMs(failures: number, bounds: PauseBounds): number {
  checkArgument(schema.number, "failures", failures);
  checkArgument(boundsSchema, "bounds", bounds);
  const { minMs, maxMs, random } = bounds;
  return Math.min(maxMs, minMs * 2 ** failures) * (0.5 + random() / 2);
}
