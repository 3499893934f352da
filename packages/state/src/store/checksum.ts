// The checksum of a record. Snapshots and effects contain checksums, so a change of this function
// changes their format.

import { Hash } from "../data/hash.ts";

/** Two 32-bit integers. A sum of checksums wraps around in each lane. */
export type Checksum = readonly [number, number];

/** Returns the checksum of a record. It is the same on every platform. */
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
