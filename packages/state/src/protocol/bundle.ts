// The bytes of a bundle: independent calls that share one request, one number and one answer.
//
//   body     number of calls · block with the body of each call
//   answer   the outcomes of the first calls, as one value of bytes. The other calls did not run.

import { bytesOf, DataReader } from "../data/encoding.ts";

export const maxBundleCalls = 64;

export function encodeBundle(bodies: readonly Uint8Array[]): Uint8Array {
  return bytesOf((writer) => {
    writer.value(bodies.length);
    for (const body of bodies) writer.block(body);
  });
}

/** Returns the bodies, which share the memory of `bundle`. Throws `QUORATE_BYTES_MALFORMED`. */
export function decodeBundle(bundle: Uint8Array): Uint8Array[] {
  const reader = new DataReader(bundle);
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
