// The wire format for a bundle, which is a group of independent calls that share one request,
// sequence number and result. `callers/bundler.ts` decides which calls to bundle.
//
//   body     number of calls · one block containing each call's body
//   result   the completions of the calls that ran, as a single byte array
//
// The leader may stop partway through a bundle, in which case the remaining calls don't get a
// completion.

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
 * Returns the call bodies as views into `bundle`, without copying them. Throws
 * `QUORATE_INPUT_INVALID/malformedBytes`.
 */
export function decodeBundle(bundle: Uint8Array): Uint8Array[] {
  const reader = new Decoder(bundle);
  const count = reader.wholeNumber(1);
  if (count > maxBundleCalls) reader.fail(`the bundle has more than ${maxBundleCalls} calls`);
  const bodies: Uint8Array[] = [];
  while (bodies.length < count) bodies.push(reader.block());
  reader.end();
  return bodies;
}

/** Returns the number of calls in a bundle without validating it. */
export function bundleSize(bundle: Uint8Array): number {
  return Math.min(Math.max(1, bundle[0] ?? 1), maxBundleCalls);
}
