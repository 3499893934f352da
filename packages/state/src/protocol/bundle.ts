// The bytes of a bundle: independent calls that share one request, one sequence number and one
// result. `callers/bundler.ts` decides which calls are bundled.
//
//   body     number of calls · a block with the body of each call
//   result   the completions of the calls that ran, as one value of bytes
//
// The leader may run only the first calls of a bundle. The others then have no completion.

import { Decoder } from "../data/decoder.ts";
import { bytesOf } from "../data/encoder.ts";

export const maxBundleCalls = 64;

export function encodeBundle(bodies: readonly Uint8Array[]): Uint8Array {
  return bytesOf((writer) => {
    writer.value(bodies.length);
    for (const body of bodies) writer.block(body);
  });
}

/**
 * Returns the bodies, which share the memory of `bundle`. Throws
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function decodeBundle(bundle: Uint8Array): Uint8Array[] {
  const reader = new Decoder(bundle);
  const count = reader.wholeNumber(1);
  if (count > maxBundleCalls) reader.fail(`a bundle of more than ${maxBundleCalls} calls`);
  const bodies: Uint8Array[] = [];
  while (bodies.length < count) bodies.push(reader.block());
  reader.end();
  return bodies;
}

/** Returns the number of calls without checking the bundle. */
export function bundleSize(bundle: Uint8Array): number {
  return Math.min(Math.max(1, bundle[0] ?? 1), maxBundleCalls);
}
