// The checksum of frames and snapshots: CRC-32 as in zlib, PNG and Ethernet. Node's own function
// is many times faster than the loop here, which browsers need.

import * as schema from "./schema.ts";

type Runtime = { getBuiltinModule?(name: "node:zlib"): { crc32?: typeof crc32 } };
// An import would break the bundles for browsers.
const runtime = (globalThis as { process?: Runtime }).process;
const fastestCrc32 = runtime?.getBuiltinModule?.("node:zlib").crc32 ?? portableCrc32;

const polynomial = 0xedb88320;
const table: Uint32Array = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) {
    value = (value & 1) === 1 ? (value >>> 1) ^ polynomial : value >>> 1;
  }
  return value;
});

/**
 * Returns the CRC-32 of the bytes, as an unsigned number.
 *
 * @param previous The checksum of the preceding bytes. `crc32(b, crc32(a))` is the checksum of `a`
 *   followed by `b`.
 */
export function crc32(bytes: Uint8Array, previous = 0): number {
  schema.checkArgument(schema.bytes, "bytes", bytes);
  // For an empty array, Node 22 returns 0 instead of `previous`.
  if (bytes.length === 0) return previous >>> 0;
  return fastestCrc32(bytes, previous >>> 0);
}

export function portableCrc32(bytes: Uint8Array, previous: number): number {
  let value = ~previous;
  for (const byte of bytes) value = (value >>> 8) ^ (table[(value ^ byte) & 0xff] ?? 0);
  return ~value >>> 0;
}
