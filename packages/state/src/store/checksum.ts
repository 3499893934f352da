// Computes record checksums. Checksums are stored in snapshots and effects, so changing the
// algorithm changes both of those formats.

import { Hash } from "../data/hash.ts";

/**
 * A pair of 32-bit lanes. When checksums are added together, each lane wraps around independently.
 */
export type Checksum = readonly [number, number];

/** Computes a record's checksum. The result is the same on every platform. */
export function recordChecksum(
  table: string,
  key: string,
  value: Uint8Array,
  deadlineMs: number | undefined,
): Checksum {
  const hash = new Hash();
  hash.addString(table);
  hash.addString(key);
  hash.addBytes(value);
  if (deadlineMs !== undefined) hash.addFloat(deadlineMs);
  return hash.finish();
}

export function isSameChecksum(one: Checksum, other: Checksum): boolean {
  return one[0] === other[0] && one[1] === other[1];
}
